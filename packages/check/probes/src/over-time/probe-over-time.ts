import {
  type CheckContract,
  type ClusterPlan,
  defaultGraceSeconds,
  type ProbedContainer,
  type ScenarioVerdict,
  type TruthTable,
} from "@leaderlab/check-model";
import { ControlPlane } from "@leaderlab/check-orchestrators";
import { createSeededRandom } from "@leaderlab/clock";
import { evaluateRun } from "./evaluate-run.ts";
import { getExtraTtlMs, timeScenarios } from "./time-scenarios.ts";

/** Options for `probeOverTime`. */
export interface OverTimeOptions {
  readonly contract: CheckContract;
  /** The truth table of each of the container's probes. */
  readonly tables: readonly TruthTable[];
  /** The same seed gives the same verdicts. Default: 1. */
  readonly seed?: number | undefined;
  /** The round trip between the nodes and etcd, in milliseconds. Default: 0. */
  readonly etcdLatencyMs?: number | undefined;
  /** Names of the scenarios to run. Default: all. */
  readonly scenarios?: readonly string[];
  /** Checked between scenarios. When it aborts, the promise rejects with its reason. */
  readonly signal?: AbortSignal | undefined;
}

/** Enough time for nodes to start, for probes to find them, and for an early crash loop to show. */
const settleMs = 300_000;
/**
 * The maximum random delay before the first event, so that it falls at any phase of the
 * keep-alives, leader checks and probes.
 */
const maxJitterMs = 60_000;

/**
 * Runs a container's probes through each scenario, under a simulated kubelet and with its node's
 * timings. Time is virtual, so a scenario takes tens of milliseconds. Returns no verdicts for a
 * container that has only waiters.
 */
export async function probeOverTime(
  container: ProbedContainer,
  options: OverTimeOptions,
): Promise<readonly ScenarioVerdict[]> {
  if (container.probes.every(({ role }) => role === "waiter")) return [];
  const { seed = 1, scenarios, signal } = options;
  const plan = createPlan(container, options);
  const extraTtlMs = getExtraTtlMs(plan);
  const verdicts: ScenarioVerdict[] = [];
  for (const scenario of timeScenarios) {
    if (scenarios !== undefined && !scenarios.includes(scenario.name)) continue;
    signal?.throwIfAborted();
    const podName = (_owner: number, ordinal: number) => `lnd-${ordinal + 1}`;
    const guard = scenario.isUneventful ? undefined : container.guard;
    await using controlPlane = await ControlPlane.start({ ...plan, guard }, { seed, podName });
    controlPlane.apply(0);
    await controlPlane.advance(settleMs + createSeededRandom(seed).nextFloat() * maxJitterMs);
    const { leader } = controlPlane;
    const fromMs = controlPlane.nowMs;
    const wasReady = leader?.readySinceMs !== undefined;
    // A probe that keeps restarting every node leaves no leader to run the scenario on.
    if (leader !== undefined) await scenario.run(controlPlane, leader.node);
    // With a long session, the election can outlast the scenario.
    if (leader !== undefined && extraTtlMs > 0) await controlPlane.advance(2 * extraTtlMs);
    const firstLeader = leader?.name ?? "no node";
    const period = { fromMs, toMs: controlPlane.nowMs };
    const run = { scenario, container, controlPlane, firstLeader, wasReady, ...period };
    verdicts.push({ ...evaluateRun(run), ...(guard && { hasWatchdog: true }) });
  }
  return verdicts;
}

function createPlan(
  { probes, lndFlags: flags = [], termination }: ProbedContainer,
  { contract, tables, etcdLatencyMs }: OverTimeOptions,
): ClusterPlan {
  const plannedProbes = probes.flatMap(({ name, role, timings }) => {
    if (role === "waiter") return [];
    return [{ role, timings, passes: tables.find(({ probe }) => probe === name) ?? [] }];
  });
  const control = { kind: "plain" } as const;
  const stop = termination ?? { graceMs: defaultGraceSeconds * 1000 };
  return {
    version: "one by one",
    contract,
    workloads: [
      { replicas: 3, control, minReadyMs: 0, containers: [plannedProbes], flags, ...stop },
    ],
    budgets: [],
    services: [],
    etcdLatencyMs,
  };
}
