import { formatSeconds } from "@leaderlab/clock";
import { pluralize } from "@leaderlab/options";
import { type FaultKind, isFailover, nameFault } from "../points/fault-kinds.ts";
import { inconclusive } from "./sweep-errors.ts";
import type { SweepReport } from "./sweep-options.ts";
import type { SweepSettings } from "./sweep-settings.ts";
import type { Trial } from "./trial-runner.ts";

const optionalFaults: Partial<Record<FaultKind, string>> = {
  reboot: "the errors of a restarting lnd",
  stall: "a payment that outlasts your app's timeouts",
  crash: "a crash of your app",
};

/** Sums up a sweep without a failure. Throws if it has played nothing. */
export function createReport(
  trials: readonly Trial[],
  recorded: readonly string[],
  { outageMs, offKinds, onlyKind, onlyPoint }: SweepSettings,
): SweepReport {
  const reached = trials.filter(({ isReached }) => isReached).map(({ fault }) => fault);
  if (reached.length === 0) {
    const missed = trials[0]?.fault.point ?? `a point that has the fault ${onlyKind}`;
    throw inconclusive(
      `no fault was played, because your app did not reach ${missed}. It passed ${recorded.join(", ")}.`,
    );
  }
  const list = (predicate: (trial: Trial) => boolean) =>
    trials.filter(predicate).map(({ fault }) => nameFault(fault));
  const unreached = list(({ isReached }) => !isReached);
  const late = list(({ isLate }) => isLate);
  const points = new Set(reached.map(({ point }) => point));
  const total = new Set([...recorded, ...points]).size;
  const failoverCount = reached.filter(isFailover).length;
  const otherCount = reached.length - failoverCount;
  const counts = [
    failoverCount > 0 && pluralize(failoverCount, "failover"),
    otherCount > 0 && pluralize(otherCount, failoverCount > 0 ? "other fault" : "fault"),
  ].filter(Boolean);
  const restarts = late.length === 0 ? "" : `, but needed ${pluralize(late.length, "restart")}`;
  const note = (label: string, items: readonly string[]) =>
    items.length === 0 ? [] : [`  ${label}: ${items.join(", ")}.`];
  const message = [
    `Your app survived ${counts.join(" and ")}, at ${points.size} of its ${pluralize(total, "point")}${restarts}.`,
    ...note("Not reached", unreached),
    ...note("Late, until the restart", late),
    ...note(
      "check passed, but run was still waiting, perhaps for a request that hangs",
      list(({ isAbandoned }) => isAbandoned),
    ),
    ...note(
      "Your app made no request while lnd answered with errors",
      list(({ hasRefusedNothing }) => hasRefusedNothing),
    ),
    ...note(
      "Optional faults that were not turned on",
      offKinds.map((kind) => `${kind} (${optionalFaults[kind]})`),
    ),
    ...note("Not tested", [
      ...(onlyKind || onlyPoint ? ["the faults that `only` leaves out"] : []),
      `outages much longer than ${formatSeconds(outageMs)}, a second fault, and split brain`,
    ]),
  ].join("\n");
  return { message, played: reached.map(nameFault), unreached, late };
}
