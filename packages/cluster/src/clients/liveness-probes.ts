import type { Clock, Timer } from "@leaderlab/clock";
import { ListenError } from "@leaderlab/lnd-sim";
import { defaultProbe, type ProbeSettings } from "@leaderlab/lnd-timing";
import { type ClusterNode, NodeStateError } from "../cluster/cluster-node.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { CrashLoop } from "./crash-loop.ts";
import { probeState, type StatePredicate } from "./probe-state.ts";
import { ProbeWorker } from "./probe-worker.ts";

/** Options for `startLivenessProbes`. */
export interface LivenessProbesOptions {
  readonly nodes: readonly ClusterNode[];
  readonly clock: Clock;
  readonly timeline: Timeline;
  readonly accepts: StatePredicate;
  /** The probe's timings. Default: the Kubernetes defaults. */
  readonly settings?: Partial<ProbeSettings>;
}

/** The minimum time from a container's exit until its replacement starts. */
const minRestartDelayMs = 1000;

/**
 * Runs a Kubernetes-style liveness probe for each node. After enough consecutive failures, the node
 * is stopped and restarted with backoff. Returns a function that stops the probes.
 */
export function startLivenessProbes(options: LivenessProbesOptions): () => void {
  const { nodes, clock, timeline, accepts } = options;
  const timings = { initialDelayMs: 0, ...defaultProbe, ...options.settings };
  const stopping = new AbortController();
  const startTimes = new Map(nodes.map(({ name }) => [name, clock.now()] as const));
  const restarts = new Set<Timer>();
  const workers = new Map(
    nodes.map((node, index) => {
      const worker = new ProbeWorker({
        clock,
        role: "liveness",
        timings,
        answer: async () => ({
          isSuccess: await probeState(node, { clock, accepts, stopping, ...timings }),
        }),
        startedMs: () => startTimes.get(node.name),
        hasTurn: () => true,
        turn(isSuccess) {
          if (!isSuccess) void node.stop().catch(ignoreStateError);
        },
      });
      worker.start((index * timings.periodMs) / nodes.length);
      return [node.name, worker] as const;
    }),
  );
  const backoffs = new Map(nodes.map(({ name }) => [name, new CrashLoop()] as const));
  const unsubscribe = timeline.onEvent((event) => {
    if (event.kind === "nodeStarted") startTimes.set(event.node, clock.now());
    if (event.kind !== "exited") return;
    startTimes.delete(event.node);
    workers.get(event.node)?.renew();
    const waitMs = backoffs.get(event.node)?.waitAfterEnd(clock.now()) ?? 0;
    const restart = clock.setTimer(Math.max(minRestartDelayMs, waitMs), () => {
      restarts.delete(restart);
      const node = nodes.find(({ name }) => name === event.node);
      void node?.start().catch(ignoreStateError);
    });
    restarts.add(restart);
  });
  return () => {
    unsubscribe();
    stopping.abort();
    for (const timer of restarts) timer.cancel();
    for (const worker of workers.values()) worker.stop();
  };
}

/**
 * Ignores the errors that occur if another caller started or stopped the node first, or if another
 * program took the node's port while it was down.
 */
function ignoreStateError(error: unknown): void {
  if (!(error instanceof NodeStateError || error instanceof ListenError)) throw error;
}
