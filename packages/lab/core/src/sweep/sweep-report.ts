import { formatSeconds } from "@leaderlab/clock";
import { pluralize, visibleText } from "@leaderlab/text";
import { type ArmedFault, type Fault, nameFault } from "../points/faults/fault-kind.ts";
import { stall } from "../points/faults/stall.ts";
import { isProof } from "./finding.ts";
import { inconclusive } from "./sweep-errors.ts";
import type { SweepReport } from "./sweep-options.ts";
import type { SweepSettings } from "./sweep-settings.ts";
import type { Trial } from "./trial-runner.ts";

/** Sums up a sweep without a failure. Throws if no fault has taken effect. */
export function createReport(
  trials: readonly Trial[],
  recorded: readonly string[],
  { offKinds, onlyKind, onlyPoint, program, isCluster }: SweepSettings,
): SweepReport {
  const reached = trials.filter(({ isReached }) => isReached).map(({ fault }) => fault);
  if (reached.length === 0) {
    const missed = trials[0]?.fault.point ?? `a point that has the fault ${onlyKind?.name}`;
    throw inconclusive(
      `no fault was played, because your app did not reach ${missed}. It passed ${recorded.join(", ")}.`,
    );
  }
  const survived = reached.filter((fault) => isKindConfirmed(fault, trials));
  if (survived.length === 0) {
    const caveat = trials.find((trial) => trial.caveat)?.caveat;
    throw inconclusive(
      `the lab played ${pluralize(reached.length, "fault")}, but saw none take effect. ${caveat ?? "Your app may still have been running"}. Let \`only\` include other faults.`,
    );
  }
  const unreached = listFaults(trials, ({ isReached }) => !isReached);
  const late = listLate(trials);
  const note = (label: string, items: readonly string[]) =>
    items.length === 0 ? [] : [`  ${label}: ${items.join(", ")}.`];
  const exitCount = trials.filter(({ hasExited }) => hasExited).length;
  const caveats = new Set(trials.flatMap(({ caveat }) => caveat ?? []));
  const message = [
    summarize(survived, recorded, late.length, isCluster),
    ...note(
      "Not confirmed, so your app may still have been running",
      reached.filter((fault) => fault.kind.hitsApp && !survived.includes(fault)).map(nameFault),
    ),
    ...note("Not reached", unreached),
    ...note("Late, until the restart", late),
    ...(exitCount > 0
      ? [`  Your app exited after ${pluralize(exitCount, "fault")}, and was restarted.`]
      : []),
    ...note(
      "check passed, but run was still waiting, perhaps for a request that hangs",
      listFaults(trials, ({ isAbandoned }) => isAbandoned),
    ),
    ...[...caveats].flatMap((text) =>
      note(
        text,
        listFaults(trials, ({ caveat }) => caveat === text),
      ),
    ),
    ...note("Not tested", [
      ...(onlyKind || onlyPoint ? ["the faults that `only` leaves out"] : []),
      ...offKinds.map(({ name, hitsApp }) =>
        hitsApp ? "a crash of your app (set `crash`)" : `the fault ${name}`,
      ),
      ...describeLongest(
        "stalls",
        survived.filter(({ kind }) => kind === stall),
      ),
      ...describeLongest(
        "outages",
        survived.filter(({ kind }) => kind.isFailover),
      ),
      isCluster ? "a second fault, and split brain" : "a second fault",
    ]),
    `  It ran on ${visibleText(program)}.`,
  ].join("\n");
  return { message, played: reached.map(nameFault), unreached, late };
}

function describeLongest(what: string, faults: readonly ArmedFault[]): string[] {
  const durations = faults.map(({ durationMs }) => durationMs);
  return faults.length === 0
    ? []
    : [`${what} longer than ${formatSeconds(Math.max(...durations))}`];
}

/** Names the faults after which the app needed a restart. */
export const listLate = (trials: readonly Trial[]) =>
  listFaults(trials, ({ lateFinding }) => lateFinding !== undefined);

/** Says on one line how the latest trial has ended. */
export function describeLastTrial(trials: readonly Trial[]): string {
  const { fault, failure, lateFinding, isReached, hasExited } = trials.at(-1) as Trial;
  if (failure) {
    const { description, findings } = failure;
    const [verdict, verb] = isProof(findings)
      ? ["failed", "failed"]
      : ["inconclusive", "was inconclusive"];
    const blame = `not reached, and ${nameFault(description.fault)} ${verb} in this later run`;
    const outcome = isReached ? verdict : blame;
    return `${outcome}: ${visibleText(findings[0]?.text ?? "")}`;
  }
  if (lateFinding) return `late, until the restart: ${visibleText(lateFinding.text)}`;
  if (!isReached) return "not reached";
  if (!isKindConfirmed(fault, trials)) return "not confirmed, but nothing went wrong";
  return hasExited ? "passed, after your app had exited and was restarted" : "passed";
}

/** Every crash uses the same function, so one confirmation holds for all faults of its kind. */
function isKindConfirmed({ kind }: Fault, trials: readonly Trial[]): boolean {
  return trials.some(({ fault, isConfirmed }) => isConfirmed && fault.kind === kind);
}

function listFaults(trials: readonly Trial[], predicate: (trial: Trial) => boolean): string[] {
  return trials.filter(predicate).map(({ fault }) => nameFault(fault));
}

function summarize(
  survived: readonly Fault[],
  recorded: readonly string[],
  lateCount: number,
  isCluster: boolean,
) {
  const points = new Set(survived.map(({ point }) => point));
  const total = new Set([...recorded, ...points]).size;
  const failoverCount = survived.filter(({ kind }) => kind.isFailover).length;
  const otherCount = survived.length - failoverCount;
  const counts = [
    failoverCount > 0 && pluralize(failoverCount, isCluster ? "failover" : "lnd restart"),
    otherCount > 0 && pluralize(otherCount, failoverCount > 0 ? "other fault" : "fault"),
  ].filter(Boolean);
  const restarts =
    lateCount === 0
      ? ""
      : `, but needed ${pluralize(lateCount, "restart")}${isCluster ? "" : " of its own"}`;
  return `Your app survived ${counts.join(" and ")}, at ${points.size} of its ${pluralize(total, "point")}${restarts}.`;
}
