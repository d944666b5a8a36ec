import { nextTurn, parseDuration, type Random } from "@leaderlab/clock";
import { forkRandom, startMemoryCluster } from "@leaderlab/cluster-core/memory";
import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { lndCosts } from "@leaderlab/lnd-timing";
import type { ScenarioOutcome } from "../scenarios/judge-scenario.ts";
import { runScenario, scenarioCluster } from "../scenarios/run-scenario.ts";
import type { Scenario, ScenarioStep } from "../scenarios/scenario.ts";
import type { TimeRange } from "./compare-fact.ts";
import type { Prediction } from "./compare-runs.ts";
import { type FinishedRun, type Observation, observeRun } from "./observe-run.ts";

/** The number of simulated runs in a prediction. */
export const predictionRuns = 60;

/**
 * What differs between real runs, in milliseconds. The seed adds gRPC's jitter and etcd's own. The
 * first two shift the phases of keep-alives and health checks against the scenario's steps.
 */
const variations = {
  /** From one node's campaign to the next one's, or to the first step. */
  processStart: [100, 2000],
  /** The key derivation of one takeover, from a fast CPU to a slow one. A new wallet takes three. */
  keyDerivation: [0.4 * lndCosts.kdfMs, 1.75 * lndCosts.kdfMs],
  /** Until polling shows an awaited event, and a step's action has been carried out. */
  stepDelay: [0, 300],
  /** One way over loopback, including the link's relay and etcd's disk. */
  latency: [0.1, 1],
} as const satisfies Record<string, TimeRange>;

type Draw = (variation: keyof typeof variations) => number;

/** Seed 1 is the fastest machine and seed 2 the slowest, so that a range includes both extremes. */
function createDraw(seed: number, random: Random): Draw {
  return (variation) => {
    const [min, max] = variations[variation];
    return min + (max - min) * (seed <= 2 ? seed - 1 : random.nextFloat());
  };
}

/** Options for `predict`. */
export interface PredictOptions {
  /** Default: `predictionRuns`. */
  readonly runs?: number;
  /** Called before each run, with its seed. */
  readonly onRun?: (seed: number) => void;
}

/**
 * Simulates a scenario many times, on machines as different as real ones. The prediction depends on
 * nothing but the scenario.
 */
export async function predict(
  scenario: Scenario,
  options: PredictOptions = {},
): Promise<Prediction> {
  const { runs = predictionRuns, onRun } = options;
  const observations: Observation[] = [];
  const unmetCounts = new Map<string, number>();
  for (let seed = 1; seed <= runs; seed++) {
    onRun?.(seed);
    const run = await simulateRun(scenario, seed);
    observations.push(observeRun(run));
    for (const name of new Set(run.unmetExpectations))
      unmetCounts.set(name, (unmetCounts.get(name) ?? 0) + 1);
    // Let the process handle signals.
    await nextTurn();
  }
  // Repeating one run costs less than keeping the events of all.
  return {
    observations,
    unmetCounts,
    typical: await simulateRun(scenario, findTypical(observations) + 1),
  };
}

/** Returns the index of the run whose moments are closest to the medians. */
function findTypical(observations: readonly Observation[]): number {
  // A moment that does not occur counts as very late.
  const neverMs = 1e9;
  const distances = observations.map(() => 0);
  for (const name of new Set(observations.flatMap(({ moments }) => [...moments.keys()]))) {
    const times = observations.map(({ moments }) => moments.get(name) ?? neverMs);
    const medianMs = times.toSorted((a, b) => a - b)[times.length >> 1] ?? 0;
    for (const [index, ms] of times.entries())
      distances[index] = (distances[index] ?? 0) + Math.abs(ms - medianMs);
  }
  return distances.indexOf(Math.min(...distances));
}

/** Simulates one run of a prediction. The same scenario and seed give the same run. */
export async function simulateRun(scenario: Scenario, seed: number): Promise<FinishedRun> {
  const draw = createDraw(seed, forkRandom(seed, "machine"));
  const options = scenarioCluster(scenario);
  const latencyMs = draw("latency");
  // This applies to every version of the scenario format, because the real lnd always derives keys.
  const kdfFlag = `--sim.kdf-time=${Math.round(draw("keyDerivation"))}ms`;
  const cluster = await startMemoryCluster({
    ...options,
    seed,
    network: { latencyMs, jitterMs: latencyMs / 2 },
    lndFlags: (index) => [...(options.lndFlags?.(index) ?? []), kdfFlag],
    startsNodes: false,
  });
  try {
    for (const node of scenario.startsNodes ? cluster.nodes : []) {
      await node.start();
      await cluster.time.advance(Math.round(draw("processStart")));
    }
    const steps = scenario.steps.map((step, index) =>
      delayStep(step, scenario.steps[index - 1], draw),
    );
    const events: TimelineEvent[] = [...cluster.timeline.events];
    const unsubscribe = cluster.timeline.onEvent((event) => events.push(event));
    const outcome = await runScenario({ ...scenario, steps }, cluster);
    unsubscribe();
    return toFinishedRun(scenario, { events, endMs: cluster.clock.now(), outcome });
  } finally {
    await cluster.stop();
  }
}

/** Delays a step that follows a wait for an event or for a process to start. */
function delayStep(
  step: ScenarioStep,
  previous: ScenarioStep | undefined,
  draw: Draw,
): ScenarioStep {
  const delayMs =
    (previous?.await === undefined ? 0 : draw("stepDelay")) +
    ((previous?.start ?? previous?.restart) === undefined ? 0 : draw("processStart"));
  if (delayMs === 0) return step;
  return { ...step, after: `${Math.round((parseDuration(step.after ?? "0s") ?? 0) + delayMs)}ms` };
}

/** Keeps what a comparison needs from a run on any runtime. */
export function toFinishedRun(
  { steps }: Scenario,
  run: Pick<FinishedRun, "events" | "endMs"> & { readonly outcome: ScenarioOutcome },
): FinishedRun {
  const { events, endMs, outcome } = run;
  const repeatedCalls = steps.flatMap(({ call }) =>
    call?.repeatFor === undefined ? [] : `${call.node}'s ${call.method}`,
  );
  return {
    events,
    endMs,
    failedStep: outcome.evidence.steps < steps.length ? outcome.verdicts[0]?.problem : undefined,
    unmetExpectations: outcome.verdicts.flatMap(({ expectation, problem }) =>
      problem === undefined ? [] : expectation,
    ),
    repeatedCalls: [...new Set(repeatedCalls)],
  };
}
