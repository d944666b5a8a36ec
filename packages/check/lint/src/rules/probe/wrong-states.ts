import type { StateVerdict, TruthTable } from "@leaderlab/check-model";

/** Returns whether the probe should have passed in a state that it got wrong. */
export const shouldPass = ({ expected }: StateVerdict) => expected === "yes";

/** Matches the wrong results of a probe that passes on any open port, or of a wait that gives up. */
export const passesOnOpenPort = (row: StateVerdict, { role }: TruthTable) =>
  !shouldPass(row) && (role === "waiter" || row.state !== "nothing-listening");

/** Matches the wrong results of a probe that fails until lnd serves. */
export const failsBeforeServing = (row: StateVerdict) =>
  shouldPass(row) && row.state !== "SERVER_ACTIVE" && row.state !== "syncing";
