import type { Clock } from "@leaderlab/clock";
import {
  type CheckInvariantsOptions,
  createReporter,
  ElectionChecker,
} from "@leaderlab/cluster-core/runtime";
import type { InvariantName } from "@leaderlab/cluster-core/state";
import { judgeInvariants } from "../scenarios/judge-expectation.ts";
import type { ScenarioOutcome } from "../scenarios/judge-scenario.ts";
import type { ElectionMonitor } from "./election-monitor.ts";

/** The invariants that can be checked from outside. The others need etcd's state machine. */
export const observedInvariants: readonly InvariantName[] = [
  "electedInOrder",
  "firstInLineLeads",
  "proxyReachesLeader",
];

/** Rewords the result for the invariants, so that it claims nothing about those that were not checked. */
export function nameCheckedInvariants(outcome: ScenarioOutcome): ScenarioOutcome {
  const { expectation: allInvariants } = judgeInvariants([]);
  const names = Object.keys(outcome.evidence.invariantChecks).join(", ");
  const expectation = `the invariants that were observed (${names})`;
  const verdicts = outcome.verdicts.map((result) =>
    result.expectation === allInvariants ? { ...result, expectation } : result,
  );
  return { ...outcome, verdicts };
}

const checkIntervalMs = 1000;

/** Checks the election's invariants against the keys that `monitor` sees, until `clock` ends. */
export function checkElection(
  options: CheckInvariantsOptions,
  monitor: ElectionMonitor,
  clock: Clock,
): void {
  const checker = new ElectionChecker({
    ...options,
    ...createReporter(options),
    oldest() {
      const kv = monitor.isCurrent ? monitor.oldest : undefined;
      return kv && { ...kv, key: toText(kv.key), value: toText(kv.value) };
    },
  });
  const timer = clock.setTimer(checkIntervalMs, () => {
    checker.check(clock.now());
    timer.reset(checkIntervalMs);
  });
}

const toText = (bytes: Uint8Array) => Buffer.from(bytes).toString();
