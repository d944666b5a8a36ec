import { createSeededRandom } from "@leaderlab/clock";
import type { CheckContract, ScenarioVerdict, TruthTable } from "../../model/check-report.ts";
import type { ClusterPlan } from "../../model/cluster/cluster-plan.ts";
import type { ProbedContainer } from "../../model/deployment/probe.ts";
import { ControlPlane } from "../kubernetes/control-plane.ts";
import { judgeRun } from "./judge-run.ts";
import { timeScenarios } from "./time-scenarios.ts";

/** Options for probes over time. */
export interface OverTimeOptions {
  readonly contract: CheckContract;
  /** The results of each of the container's probes in each state. */
  readonly tables: readonly TruthTable[];
  /** Default 1. The same seed gives the same verdicts. */
  readonly seed?: number | undefined;
  /** Names of scenarios; default all. */
  readonly scenarios?: readonly string[];
  /** Checked between two scenarios: then it rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/** Enough time for nodes to start, for probes to find them, and for an early crash loop to show. */
const settleMs = 300_000;
/** Events happen at any moment between two keep-alives, two checks of the leader and two probes. */
const momentMs = 60_000;

/**
 * A container's probes through every scenario, in a simulated cluster with lnd's own timings, under a kubelet: virtual
 * time, some ten milliseconds each. Empty for a container without a probe of Kubernetes.
 */
export async function probeOverTime(
  container: ProbedContainer,
  options: OverTimeOptions,
): Promise<readonly ScenarioVerdict[]> {
  if (container.probes.every(({ role }) => role === "waiter")) return [];
  const { seed = 1, scenarios, signal } = options;
  const plan = planOf(container, options);
  const verdicts: ScenarioVerdict[] = [];
  for (const scenario of timeScenarios) {
    if (scenarios !== undefined && !scenarios.includes(scenario.name)) continue;
    signal?.throwIfAborted();
    const podName = (_owner: number, ordinal: number) => `lnd-${ordinal + 1}`;
    await using lab = await ControlPlane.start(plan, { seed, podName });
    lab.apply(0);
    await lab.advance(settleMs + createSeededRandom(seed).nextFloat() * momentMs);
    const { leader } = lab;
    const fromMs = lab.nowMs;
    const wasReady = leader?.readySinceMs !== undefined;
    // With a probe that keeps every node from leading, there is no leader for the events.
    if (leader !== undefined) await scenario.run(lab, leader.node);
    const firstLeader = leader?.name ?? "no node";
    const run = { scenario, container, lab, firstLeader, wasReady, fromMs, toMs: lab.nowMs };
    verdicts.push(judgeRun(run));
  }
  return verdicts;
}

/** Three pods with this container, which nothing replaces. */
function planOf({ probes }: ProbedContainer, { contract, tables }: OverTimeOptions): ClusterPlan {
  const planned = probes.flatMap(({ name, role, timings }) => {
    if (role === "waiter") return [];
    return [{ role, timings, passes: tables.find(({ probe }) => probe === name) ?? [] }];
  });
  const control = { kind: "plain" } as const;
  return {
    version: "one by one",
    contract,
    workloads: [{ replicas: 3, control, minReadyMs: 0, graceMs: 30_000, containers: [planned] }],
    budgets: [],
    services: [],
  };
}
