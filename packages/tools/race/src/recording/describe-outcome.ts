import { formatSeconds } from "@leaderlab/clock";
import type { RecordedRaceFault } from "@leaderlab/cluster-core";
import type { PlayedFault } from "../model/race-fault.ts";
import { type CopySpan, continuousWorkMs } from "../verdict/spans.ts";
import type { Violation } from "../verdict/violations.ts";

/** The heading of each kind of finding. */
export const findingTitles: { readonly [Kind in Violation["kind"]]: string } = {
  two: "Split brain",
  none: "No leader",
  oldToken: "Stale fencing token",
  duplicate: "Duplicate job",
  afterFreeze: "Overlap after a freeze",
  afterLockLoss: "Overlap after a lost lock",
};

/** What happened between one fault and the next. */
export interface Aftermath {
  /** The violations and the accepted overlaps that the fault caused. */
  readonly violations: readonly Violation[];
  readonly accepted: readonly Violation[];
  /** In the order of their starts. */
  readonly work: readonly CopySpan[];
  readonly untilMs: number;
}

/** Sums up what a fault did, as in `Failover in 2.8 s`. */
export function describeOutcome(
  { fromMs, effect }: PlayedFault,
  { violations, accepted, work, untilMs }: Aftermath,
): Pick<RecordedRaceFault, "outcome" | "status"> {
  const describe = ({ kind, fromMs, toMs }: Violation) =>
    findingTitles[kind] + (toMs > fromMs ? ` for ${formatSeconds(toMs - fromMs, 2)}` : "");
  const [violation] = violations;
  if (violation !== undefined) return { outcome: describe(violation), status: "failed" };
  if (effect !== "confirmed") {
    const outcomes = {
      noTraffic: "Nothing to hit",
      ignored: "The leader kept working",
      noTakeover: "No failover",
      unfinished: "The race ended first",
    };
    return { outcome: outcomes[effect ?? "unfinished"], status: "untested" };
  }
  const passed = (outcome: string) => ({ outcome, status: "passed" }) as const;
  if (accepted[0] !== undefined) return passed(`${describe(accepted[0])}, accepted`);
  const before = work.findLast((span) => span.fromMs <= fromMs);
  if (before === undefined) return passed("No effect");
  const after = work.filter((span) => span.fromMs > fromMs && span.fromMs <= untilMs);
  const successor = after.find(({ copy }) => copy !== before.copy);
  if (successor !== undefined)
    return passed(`Failover in ${formatSeconds(successor.fromMs - fromMs, 1)}`);
  const isContinuous = before.toMs - before.fromMs >= continuousWorkMs;
  return isContinuous && before.toMs < untilMs - continuousWorkMs
    ? passed(`Work stopped after ${formatSeconds(Math.max(0, before.toMs - fromMs), 1)}`)
    : passed("No effect");
}
