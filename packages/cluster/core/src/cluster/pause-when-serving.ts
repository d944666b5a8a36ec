import { performance } from "node:perf_hooks";
import { awaitEvent } from "../timeline/await-event.ts";
import type { Cluster } from "./cluster-api.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { findLeader } from "./find-leader.ts";

/**
 * How long the event loop may be idle before a start counts as stuck. Busy time is not counted,
 * because the nodes run in this process: on a slow machine they are still working.
 */
const maxIdleMs = 30_000;
/** Limits the wait in a process that is never idle. */
const maxWaitMs = 300_000;
const pollIntervalMs = 1000;

const getEventLoopIdleMs = () => performance.eventLoopUtilization().idle;

/**
 * Pauses a new cluster's clock as soon as clients can use it, as `startLnd` does for one node. It
 * does not wait for a leader whose start is held or delayed on purpose. A start that is stuck only
 * causes a warning, because some tests want a cluster that never serves.
 */
export async function pauseWhenServing(
  cluster: Cluster,
  getIdleMs = getEventLoopIdleMs,
): Promise<void> {
  const { clock } = cluster;
  const startMs = clock.now();
  const startIdleMs = getIdleMs();
  const hasTimeLeft = () =>
    getIdleMs() - startIdleMs < maxIdleMs && clock.now() - startMs < maxWaitMs;
  while (isStarting(cluster) && hasTimeLeft()) await awaitNextEvent(cluster, pollIntervalMs);
  if (isStarting(cluster)) warnNotServing(cluster);
  if (cluster.time.speed !== 0) cluster.time.pause();
}

/** Resolves at the next event on the timeline, or after `timeoutMs` without one. */
async function awaitNextEvent({ timeline, clock }: Cluster, timeoutMs: number): Promise<void> {
  const timeout = new AbortController();
  const timer = clock.setTimer(timeoutMs, () => timeout.abort());
  const afterSeq = timeline.events.at(-1)?.seq ?? 0;
  await awaitEvent(timeline, () => true, { afterSeq, signal: timeout.signal }).catch(() => {});
  timer.cancel();
}

function warnNotServing({ nodes }: Cluster): void {
  const states = nodes.map(({ name, state, status }) => `${name} is ${state ?? status}`).join(", ");
  process.emitWarning(
    `startCluster paused the clock before clients could reach a leader: ${states}. Call advance() to let the start continue.`,
  );
}

function isStarting({ nodes, proxy }: Cluster): boolean {
  const first = findLeader({ nodes }) ?? nodes.find(({ isUp }) => isUp);
  if (first === undefined) return false;
  if (first.state === "SERVER_ACTIVE") return proxy?.leader === null;
  return !isHeld(first);
}

/** Whether a node stays in its state on purpose, or is not running. */
export function isHeld({
  state,
  overrides,
  flags,
}: Pick<ClusterNode, "state" | "flags"> & {
  readonly overrides: Pick<ClusterNode["overrides"], "holdIn" | "stateDelayMs" | "migrationMs">;
}): boolean {
  const { holdIn, stateDelayMs, migrationMs } = overrides;
  if (state === undefined || holdIn === state || migrationMs > 0 || stateDelayMs[state])
    return true;
  return awaitsPassword({ state, flags });
}

/** Whether a node stays in LOCKED until a client unlocks it. */
export function awaitsPassword(node: Pick<ClusterNode, "state" | "flags">): boolean {
  const autoUnlockFlag = /^--(wallet-unlock-password-file|noseedbackup)/;
  return node.state === "LOCKED" && !node.flags.some((flag) => autoUnlockFlag.test(flag));
}
