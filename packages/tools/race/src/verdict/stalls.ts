// A stall of the machine is a fault that the race did not inject. It spoils the evidence of the faults around it, so
// the race repeats them, and the verdict counts the repeats instead.
import type { CopyEvent } from "../model/copy-event.ts";
import type { PlayedFault } from "../model/race-fault.ts";
import { causeOf, wasRecentlyActive } from "./describe-violation.ts";
import { getVariant, isFailedElection } from "./fault-effect.ts";
import { type Lag, lagAllowanceMs } from "./lag.ts";
import { wakeGraceMs } from "./spans.ts";
import { findViolations, type Tolerances, type Violation } from "./violations.ts";

/** A fault that had no effect is blamed on the machine if the lag allowance around it reaches this. */
const minStallAllowanceMs = 900;

/** The faults and overlaps that stalls have made ambiguous. Those with a clean repeat are left out of both. */
export interface StallReport<Fault> {
  readonly faultsToRepeat: readonly Fault[];
  /** The violations that lag may explain. */
  readonly suppressed: readonly Violation[];
  /** The spoiled faults that were later repeated cleanly. */
  readonly superseded: readonly Fault[];
}

/** Analyses a recording that has no violations. A late stop after SIGCONT is ignored, because it is normal on a busy machine. */
export function analyzeStalls<Fault extends PlayedFault & { readonly isAtStart?: boolean }>(
  recording: Tolerances & { readonly events: readonly CopyEvent[]; readonly lags: readonly Lag[] },
  nowMs: number,
  faults: readonly Fault[] = [],
): StallReport<Fault> {
  const { events, lags } = recording;
  const graceEnds = events
    .filter(({ kind }) => kind === "woken")
    .map(({ atMs }) => atMs + wakeGraceMs);
  const limits = { ...recording, lags: [], longestGapMs: Number.POSITIVE_INFINITY };
  const incidents = findViolations(events, nowMs, limits)
    .filter(({ fromMs }) => !graceEnds.includes(fromMs))
    .map((violation) => {
      const cause = causeOf(violation, faults);
      const suspects = faults.filter(
        (fault) => fault === cause || wasRecentlyActive(fault, violation.fromMs),
      );
      return { violation, suspects };
    });
  const isSuspect = (fault: Fault) => incidents.some(({ suspects }) => suspects.includes(fault));
  // `halfOpen` has no effect on a client that keeps no connection open, however idle the machine is.
  const lacksEffect = ({ effect, kind }: Fault) => effect !== "confirmed" && kind !== "halfOpen";
  const wasStalled = ({ fromMs, toMs }: Fault) =>
    lagAllowanceMs({ fromMs, toMs: toMs ?? nowMs }, lags) >= minStallAllowanceMs;
  const spoiled = faults.filter(
    (fault) => isSuspect(fault) || (lacksEffect(fault) && wasStalled(fault)),
  );
  const repeatable = spoiled.filter(({ isAtStart }) => !isAtStart);
  // An election tests what the fault before it did to the standbys, so its repeat must follow the same fault.
  const getPreviousKind = (fault: Fault) => faults[faults.indexOf(fault) - 1]?.kind;
  const isRepeat = (later: Fault, fault: Fault) =>
    getVariant(later) === getVariant(fault) &&
    later.fromMs > fault.fromMs &&
    (!isFailedElection(fault) || getPreviousKind(later) === getPreviousKind(fault));
  const conclusive = faults.filter(
    (fault) => fault.effect === "confirmed" && !spoiled.includes(fault),
  );
  const superseded = repeatable.filter((fault) =>
    conclusive.some((later) => isRepeat(later, fault)),
  );
  const isResolved = (suspects: readonly Fault[]) =>
    suspects.length > 0 && suspects.every((fault) => superseded.includes(fault));
  return {
    faultsToRepeat: repeatable.filter((fault) => !superseded.includes(fault)),
    suppressed: incidents.flatMap(({ violation, suspects }) =>
      isResolved(suspects) ? [] : violation,
    ),
    superseded,
  };
}
