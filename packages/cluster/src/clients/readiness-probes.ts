import type { Clock } from "@leaderlab/clock";
import { defaultProbe, type ProbeSettings } from "@leaderlab/lnd-timing";
import type { ClusterNode } from "../cluster/cluster-node.ts";
import { probeState, type StatePredicate } from "./probe-state.ts";
import { ProbeWorker } from "./probe-worker.ts";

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
  /** @deprecated Use `onChange`. */
  onTurn(listener: (change: ReadinessChange) => void): () => void;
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
  const ready = new Set<string>();
  const workers = nodes.map((node, index) => {
    const worker = new ProbeWorker({
      clock,
      role: "readiness",
      timings,
      answer: async () => ({
        isSuccess: await probeState(node, { clock, accepts, stopping, ...timings }),
      }),
      startedMs: () => Number.NEGATIVE_INFINITY,
      hasTurn: () => true,
      turn(isReady) {
        if (ready.has(node.name) === isReady) return;
        if (isReady) ready.add(node.name);
        else ready.delete(node.name);
        const change = { node: node.name, isReady, atMs: clock.now() };
        for (const listener of listeners) listener(change);
      },
    });
    worker.start((index * timings.periodMs) / nodes.length);
    return worker;
  });
  const onChange: ReadinessProbes["onChange"] = (listener) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
  return {
    isReady: (node) => ready.has(node),
    get ready() {
      return nodes.flatMap(({ name }) => (ready.has(name) ? [name] : []));
    },
    onChange,
    onTurn: onChange,
    stop() {
      for (const worker of workers) worker.stop();
      stopping.abort();
    },
  };
}
