import { keepAliveMs } from "@leaderlab/lnd-timing";
import { stepsLimitMs } from "../scenarios/run-scenario.ts";
import type { Scenario } from "../scenarios/scenario.ts";
import { ScenarioRun } from "../scenarios/scenario-run.ts";
import type { CycleOrigins } from "./fault-timing.ts";

/** The inputs for measuring when a node's keep-alive and health check cycles begin. */
export interface OriginsQuery {
  /** A scenario that ends where the fault would begin. */
  readonly scenario: Scenario;
  readonly seed: number;
  /** The node that the fault hits. */
  readonly node: string;
  readonly ttlSeconds: number;
  /** How long to wait for a serving node after the last step, in milliseconds. */
  readonly timeoutMs: number;
  readonly abridgesStartup?: boolean;
}

/** Caches measurements, because the searches for a cluster's faults all start with the same steps. */
const cache = new Map<string, CycleOrigins | undefined>();
const maxCachedQueries = 256;

/**
 * Measures when the keep-alive and health check cycles begin, by playing the steps before a fault.
 * Returns undefined if the steps fail, or if no node serves after them.
 */
export async function findCycleOrigins(query: OriginsQuery): Promise<CycleOrigins | undefined> {
  const { scenario: _name, title: _title, ...played } = query.scenario;
  const key = JSON.stringify({ ...query, scenario: played });
  if (cache.has(key)) return cache.get(key);
  const origins = await measure(query);
  if (cache.size >= maxCachedQueries) cache.clear();
  cache.set(key, origins);
  return origins;
}

async function measure(query: OriginsQuery): Promise<CycleOrigins | undefined> {
  const { scenario, seed, node, ttlSeconds, timeoutMs, abridgesStartup = false } = query;
  const run = await ScenarioRun.start({ scenario, seed, isDryRun: true, abridgesStartup });
  await run.runToEnd(stepsLimitMs);
  const readyMs = run.actionTimesMs.at(-1);
  if (!run.isDone || run.problems.length > 0 || readyMs === undefined) return undefined;
  const findState = (state: string) =>
    run.events.findLast((event) => event.kind === "state" && event.state === state);
  while (findState("SERVER_ACTIVE") === undefined && run.nowMs < readyMs + timeoutMs)
    await run.runTo(run.nowMs + 1000);
  const [serving, checking] = [findState("SERVER_ACTIVE"), findState("RPC_ACTIVE")];
  const session = run.events.findLast(
    (event) => event.kind === "campaigning" && event.node === node,
  );
  if (serving?.kind !== "state" || checking === undefined || session === undefined)
    return undefined;
  // Nodes that start by themselves schedule their second keep-alive before any latency begins.
  const keepAliveAtMs = session.atMs + (scenario.startsNodes ? keepAliveMs({ ttlSeconds }) : 0);
  return {
    readyMs,
    keepAliveAtMs,
    leader: serving.node,
    servingMs: serving.atMs,
    checksFromMs: checking.atMs,
  };
}
