import type { StateVerdict, TruthTable } from "../../model/check-report.ts";

/** Returns whether the probe should have passed in a state that it got wrong. */
export const shouldPass = ({ expected }: StateVerdict) => expected === "yes";

/** Matches the mistakes of a probe that passes whenever the port is open. A wait can also run out of retries while it is closed. */
export const passesOnOpenPort = (row: StateVerdict, { role }: TruthTable) =>
  !shouldPass(row) && (role === "waiter" || row.state !== "nothing-listening");

/** Matches the mistakes of a probe that fails until lnd serves. */
export const failsBeforeServing = (row: StateVerdict) =>
  shouldPass(row) && row.state !== "SERVER_ACTIVE" && row.state !== "syncing";
