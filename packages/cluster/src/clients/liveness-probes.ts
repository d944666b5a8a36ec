import type { Clock, Timer } from "@leaderlab/clock";
import { defaultProbe, type ProbeSettings } from "@leaderlab/lnd-timing";
import { type ClusterNode, NodeStateError } from "../cluster/cluster-node.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { askState, type JudgeState } from "./ask-state.ts";
import { CrashLoop } from "./crash-loop.ts";
import { ProbeWorker } from "./probe-worker.ts";

/** The nodes to probe, and what the probe accepts. */
export interface LivenessProbesParts {
  readonly nodes: readonly ClusterNode[];
  readonly clock: Clock;
  readonly timeline: Timeline;
  readonly accepts: JudgeState;
  /** Default: Kubernetes' own. */
  readonly settings?: Partial<ProbeSettings>;
}

/** The time until the end of a container is noticed and a new one runs. */
const startMs = 1000;

/**
 * A liveness probe for each node, as in Kubernetes: after some failures in a row the node is stopped, and started again
 * with a back-off. The returned function ends that.
 */
export function startLivenessProbes(parts: LivenessProbesParts): () => void {
  const { nodes, clock, timeline, accepts } = parts;
  const timings = { initialDelayMs: 0, ...defaultProbe, ...parts.settings };
  const stopping = new AbortController();
  const started = new Map(nodes.map(({ name }) => [name, clock.now()] as const));
  const restarts = new Set<Timer>();
  const workers = new Map(
    nodes.map((node, index) => {
      const worker = new ProbeWorker({
        clock,
        role: "liveness",
        timings,
        answer: async () => ({
          isSuccess: await askState(node, { clock, accepts, stopping, ...timings }),
        }),
        startedMs: () => started.get(node.name),
        hasTurn: () => true,
        turn(isSuccess) {
          if (!isSuccess) void node.stop().catch(ignoreRefusal);
        },
      });
      worker.start((index * timings.periodMs) / nodes.length);
      return [node.name, worker] as const;
    }),
  );
  const loops = new Map(nodes.map(({ name }) => [name, new CrashLoop()] as const));
  const unsubscribe = timeline.onEvent((event) => {
    if (event.kind === "nodeStarted") started.set(event.node, clock.now());
    if (event.kind !== "exited") return;
    started.delete(event.node);
    workers.get(event.node)?.renew();
    const waitMs = loops.get(event.node)?.waitAfterEnd(clock.now()) ?? 0;
    const restart = clock.setTimer(Math.max(startMs, waitMs), () => {
      restarts.delete(restart);
      const node = nodes.find(({ name }) => name === event.node);
      void node?.start().catch(ignoreRefusal);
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

/** Another caller stopped or started the node meanwhile. */
function ignoreRefusal(error: unknown): void {
  if (!(error instanceof NodeStateError)) throw error;
}
