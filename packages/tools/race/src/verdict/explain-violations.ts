import type { PlannedFault, PlayedFault } from "../model/race-fault.ts";
import { type Advice, findAdvice } from "./advice.ts";
import { causeOf } from "./describe-violation.ts";
import type { Violation } from "./violations.ts";

/** A violation with its likely cause and its usual fix. */
export interface ExplainedViolation {
  readonly violation: Violation;
  /** Undefined if no fault is to blame. */
  readonly cause: PlayedFault | undefined;
  /** Whether a violation of this kind was seen without any fault, in the race or in a rerun. */
  readonly needsNoFault: boolean;
  readonly advice: Advice | undefined;
}

/**
 * Explains the violations of a race. A fault is not blamed for a kind of violation that also occurred without one. Every
 * race starts with latency, so that is blamed only if a rerun has shown that the bug needs it.
 */
export function explainViolations(
  race: {
    readonly moments: readonly Violation[];
    readonly faults: readonly PlayedFault[];
    readonly plan: readonly PlannedFault[];
  },
  smallest: { readonly plan: readonly PlannedFault[]; readonly isTried: boolean } | undefined,
  backend?: string,
): readonly ExplainedViolation[] {
  const { moments, faults, plan } = race;
  const sufficient = smallest?.isTried ? smallest.plan : undefined;
  const isStartupLatency = (fault: PlayedFault) => plan[faults.indexOf(fault)]?.isAtStart === true;
  const needsStartupLatency = sufficient?.some(({ isAtStart }) => isAtStart) === true;
  const hadNoFault = ({ fromMs }: Violation) =>
    faults.every((fault) => {
      const startedLater = fault.fromMs > fromMs;
      const endedEarlier = (fault.toMs ?? fromMs) < fromMs;
      const isIncidental = !needsStartupLatency && isStartupLatency(fault);
      return startedLater || (isIncidental && endedEarlier);
    });
  // A rerun looks only for the kind of the first violation.
  const faultless = sufficient?.length === 0 ? moments.slice(0, 1) : [];
  const faultlessKinds = new Set(
    [...faultless, ...moments.filter(hadNoFault)].map(({ kind }) => kind),
  );
  return moments.map((violation) => {
    const needsNoFault = faultlessKinds.has(violation.kind);
    const suspect = needsNoFault ? undefined : causeOf(violation, faults);
    const cause =
      suspect && isStartupLatency(suspect) && !needsStartupLatency ? undefined : suspect;
    return { violation, cause, needsNoFault, advice: findAdvice(violation, cause, backend) };
  });
}
