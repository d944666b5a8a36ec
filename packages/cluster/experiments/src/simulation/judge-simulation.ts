import type { InvariantChecks } from "@leaderlab/cluster-core/state";

/** What a simulation exercised. */
export interface SimulationEvidence {
  /** The number of entries in the schedule. */
  readonly scheduledFaults: number;
  /** The number of scheduled faults that affected a process, a connection or a request. */
  readonly effectiveFaults: number;
  readonly elections: number;
  /** How often each invariant was exercised. */
  readonly invariantChecks: InvariantChecks;
}

/** The facts about a finished run that determine whether it can pass. */
interface FinishedRun {
  readonly evidence: SimulationEvidence;
  readonly durationMs: number;
  readonly isCutShort: boolean;
  readonly hasProxy: boolean;
  /** Whether the proxy's client reached its limit, and so sent nothing for the rest of the run. */
  readonly isClientExhausted?: boolean;
}

/** Returns the reasons why a run without violations is inconclusive, each with a suggested fix. */
export function findMissingEvidence(run: FinishedRun): readonly string[] {
  const { scheduledFaults, effectiveFaults, elections, invariantChecks } = run.evidence;
  if (run.isCutShort) {
    return ["the run was cut short before its recovery was checked; shorten it or allow more time"];
  }
  const missing: string[] = [];
  if (!(run.durationMs > 0)) missing.push("the duration is zero; simulate for longer");
  if (elections === 0) missing.push("no node was ever elected; simulate at least one node");
  if (scheduledFaults > 0 && effectiveFaults === 0) {
    missing.push(
      "no scheduled fault had any effect; check their targets and times, or simulate for longer",
    );
  }
  if (run.hasProxy && invariantChecks.proxyReachesLeader === undefined) {
    missing.push("no request reached a node through the proxy; simulate for longer");
  }
  if (run.isClientExhausted) {
    missing.push(
      "the proxy's client reached its limit of requests before the end; simulate at most 11 days at a time",
    );
  }
  return missing;
}
