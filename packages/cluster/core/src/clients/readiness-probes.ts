import type { Clock } from "@leaderlab/clock";
import { defaultProbe, type ProbeSettings } from "@leaderlab/lnd-timing";
import type { ClusterNode } from "../cluster/cluster-node.ts";
import { Kubelet } from "./kubelet.ts";
import { probeState, type StatePredicate } from "./probe-state.ts";

/** Options for `startReadinessProbes`. */
export interface ReadinessProbesParts {
  readonly nodes: readonly ClusterNode[];
  readonly clock: Clock;
  /** The probe's timings. Default: the Kubernetes defaults. */
  readonly settings?: Partial<ProbeSettings>;
  /** The states that make a node ready. Default: SERVER_ACTIVE. */
  readonly accepts?: StatePredicate;
}

/** A change of a node's readiness. */
export interface ReadinessChange {
  readonly node: string;
  readonly isReady: boolean;
  /** The time of the change, on the probes' clock. */
  readonly atMs: number;
}

/** The results of the probes. */
export interface ReadinessProbes {
  isReady(node: string): boolean;
  /** The names of the ready nodes, in node order. */
  readonly ready: readonly string[];
  /** Calls `listener` when a node's readiness changes. Returns a function that unsubscribes. */
  onChange(listener: (change: ReadinessChange) => void): () => void;
  /** Stops the probes and their pending calls. */
  stop(): void;
}

/**
 * Runs a Kubernetes-style readiness probe for each node. Each period, it calls GetState on a new
 * connection over the link `client:NAME`, and passes if an accepted state arrives within the
 * timeout. Readiness changes after enough consecutive successes or failures. Nodes start out not
 * ready, and their first probes are staggered over one period.
 */
export function startReadinessProbes(options: ReadinessProbesParts): ReadinessProbes {
  const { nodes, clock, accepts = (state) => state === "SERVER_ACTIVE" } = options;
  const timings = { initialDelayMs: 0, ...defaultProbe, ...options.settings };
  const stopping = new AbortController();
  const listeners = new Set<(change: ReadinessChange) => void>();
  const kubelets = new Map(
    nodes.map((node, index) => {
      const kubelet: Kubelet = new Kubelet({
        clock,
        probes: [{ role: "readiness", timings }],
        pickOffsetMs: (periodMs) => (index * periodMs) / nodes.length,
        answer: async () => ({
          isSuccess: await probeState(node, { clock, accepts, stopping, ...timings }),
        }),
        onChange() {
          const change = { node: node.name, isReady: kubelet.isReady, atMs: clock.now() };
          for (const listener of listeners) listener(change);
        },
      });
      return [node.name, kubelet] as const;
    }),
  );
  const isReady = (node: string) => kubelets.get(node)?.isReady === true;
  const onChange: ReadinessProbes["onChange"] = (listener) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
  return {
    isReady,
    get ready() {
      return [...kubelets.keys()].filter(isReady);
    },
    onChange,
    stop() {
      for (const kubelet of kubelets.values()) kubelet.stop();
      stopping.abort();
    },
  };
}
