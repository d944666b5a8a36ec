import type { Clock } from "@leaderlab/clock";
import { ListenError } from "@leaderlab/lnd-node";
import { defaultProbe, type ProbeSettings } from "@leaderlab/lnd-timing";
import type { ClusterNode } from "../cluster/cluster-node.ts";
import { NodeStateError } from "../cluster/node-state-error.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { Kubelet } from "./kubelet.ts";
import { probeState, type StatePredicate } from "./probe-state.ts";

/** Options for `startLivenessProbes`. */
export interface LivenessProbesOptions {
  readonly nodes: readonly ClusterNode[];
  readonly clock: Clock;
  readonly timeline: Timeline;
  readonly accepts: StatePredicate;
  /** The probe's timings. Default: the Kubernetes defaults. */
  readonly settings?: Partial<ProbeSettings>;
}

/**
 * Runs a kubelet with a liveness probe for each node. A node that someone else kills stays down
 * until they start it. Returns a function that stops the probes.
 */
export function startLivenessProbes(options: LivenessProbesOptions): () => void {
  const { nodes, clock, timeline, accepts } = options;
  const timings = { initialDelayMs: 0, ...defaultProbe, ...options.settings };
  const stopping = new AbortController();
  const kubelets = new Map(
    nodes.map((node, index) => {
      const kubelet: Kubelet = new Kubelet({
        clock,
        probes: [{ role: "liveness", timings }],
        pickOffsetMs: (periodMs) => (index * periodMs) / nodes.length,
        answer: async () => ({
          isSuccess: await probeState(node, { clock, accepts, stopping, ...timings }),
        }),
        control: {
          start: () => void node.start().catch(ignoreStateError),
          stop: () => void node.stop().catch(ignoreStateError),
          kill: () => void node.kill().then(() => kubelet.onExit(), ignoreStateError),
        },
      });
      return [node.name, kubelet] as const;
    }),
  );
  const unsubscribe = timeline.onEvent((event) => {
    if (event.kind === "nodeStarted") kubelets.get(event.node)?.onStart();
    if (event.kind === "exited") kubelets.get(event.node)?.onExit();
  });
  return () => {
    unsubscribe();
    stopping.abort();
    for (const kubelet of kubelets.values()) kubelet.stop();
  };
}

/**
 * Ignores the errors that occur if another caller started or stopped the node first, or if another
 * program took the node's port while it was down.
 */
function ignoreStateError(error: unknown): void {
  if (!(error instanceof NodeStateError || error instanceof ListenError)) throw error;
}
