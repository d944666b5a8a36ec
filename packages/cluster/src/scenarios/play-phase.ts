import { readLeaderSettings } from "@leaderlab/lnd-sim";
import { type Harm, HarmMeter } from "../timeline/state/harm.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";
import type { ExpectationResult } from "./judge-expectation.ts";
import type { ScenarioOutcome } from "./judge-scenario.ts";
import { ScenarioError } from "./read-scenario.ts";
import {
  isDisruptive,
  scenarioCluster,
  stepsLimitMs,
  stepsTooLongMessage,
} from "./run-scenario.ts";
import type { Scenario, ScenarioStep } from "./scenario.ts";
import { ScenarioRun, type ScenarioRunOptions } from "./scenario-run.ts";

/** The result of one phase: a run of a scenario with its first fault shifted in time. */
export interface PlayedPhase extends Pick<ScenarioOutcome, "verdict" | "evidence" | "missing"> {
  /** How much later the first fault began than in the first phase, in milliseconds. */
  readonly shiftMs: number;
  readonly harm: Harm;
  readonly verdicts: readonly ExpectationResult[];
  readonly events: readonly TimelineEvent[];
}

/**
 * Delay before the first fault, so that probes have found the leader and invoices are succeeding.
 */
const warmUpMs = 15_000;

/** Slightly longer than lnd takes to shut down when its database is unreachable. */
const shutdownMs = 40_000;
const stepMs = 5000;

/**
 * Runs a scenario with its first fault delayed by phase `index` (zero-based) of `count`. The impact
 * of a fault depends on its offset within the lease renewal and health check cycles, so the phases
 * are spread evenly over the longer cycle. After the last step, the run continues until the cluster
 * has recovered. Rejects with a ScenarioError if no step causes a fault.
 */
export async function playPhase(
  { scenario, ...options }: Pick<ScenarioRunOptions, "scenario" | "seed" | "probes">,
  index: number,
  count: number,
): Promise<Required<PlayedPhase>> {
  const { ttlMs, intervalMs, checkMs } = readTimings(scenario);
  const shiftMs = Math.round((Math.max(ttlMs / 3, intervalMs) * index) / count);
  const steps = delayIncident(scenario.steps, warmUpMs + shiftMs);
  const run = await ScenarioRun.start({
    ...options,
    scenario: { invoices: "2s", ...scenario, steps },
    isDryRun: scenario.invoices === undefined,
  });
  await run.runToEnd(stepsLimitMs);
  if (!run.isDone) throw new ScenarioError(stepsTooLongMessage);
  const results = run.judge(scenario.expect);
  const recoveryMs = Math.min(stepsLimitMs, 2 * (ttlMs + checkMs + shutdownMs));
  const harm = await runUntilRecovered(run, Math.max(ttlMs, shutdownMs) + stepMs, recoveryMs);
  const { holds: _, ...outcome } = run.outcome(results);
  return { shiftMs, harm, ...outcome, events: run.events };
}

/**
 * Returns the first node's lease TTL, its health check interval, and the maximum time until the
 * health check fails.
 */
function readTimings(scenario: Scenario) {
  const { lndFlags, sessionTtlSeconds: ttl } = scenarioCluster(scenario);
  const flags = [`--cluster.leader-session-ttl=${ttl}`, ...(lndFlags?.(0) ?? [])];
  const flagValues = Object.fromEntries(flags.map((flag) => flag.slice(2).split("=")));
  try {
    const { sessionTtlSeconds, leaderCheck } = readLeaderSettings(undefined, flagValues);
    const { intervalMs, attempts, timeoutMs, backoffMs } = leaderCheck;
    const checkMs = intervalMs + attempts * (timeoutMs + backoffMs);
    return { ttlMs: sessionTtlSeconds * 1000, intervalMs, checkMs };
  } catch (error) {
    throw new ScenarioError((error as Error).message);
  }
}

function delayIncident(steps: readonly ScenarioStep[], delayMs: number): ScenarioStep[] {
  const index = steps.findIndex(isDisruptive);
  const incident = steps[index];
  if (incident === undefined) {
    throw new ScenarioError(
      "phases need a step that breaks something: kill, stop, restart, pause, inject or moveLeader",
    );
  }
  const { after = "0s", await: awaited, within, ...action } = incident;
  const waitStep = { after, ...(awaited && { await: awaited }), ...(within && { within }) };
  return steps.toSpliced(index, 1, waitStep, { after: `${delayMs}ms`, ...action });
}

/**
 * Runs until the cluster has been healthy and quiet for `quietMs`. A cluster that looks healthy may
 * still be about to lose a lease.
 */
async function runUntilRecovered(
  run: ScenarioRun,
  quietMs: number,
  recoveryMs: number,
): Promise<Harm> {
  const meter = new HarmMeter();
  const limitMs = run.nowMs + 2 * recoveryMs;
  let lastChangeMs = 0;
  let processedEvents = 0;
  do {
    await run.runTo(run.nowMs + stepMs);
    for (const event of run.events.slice(processedEvents)) {
      meter.add(event);
      if (event.kind !== "invoiceAdded") lastChangeMs = event.atMs;
    }
    processedEvents = run.events.length;
  } while (run.nowMs < limitMs && !(meter.isHealthy && run.nowMs - lastChangeMs >= quietMs));
  return meter.harm(run.nowMs, recoveryMs);
}
