import type { Clock } from "@leaderlab/clock";
import { defaultProbe, type ProbeSettings } from "@leaderlab/lnd-timing";
import type { ClusterNode } from "../cluster/cluster-node.ts";
import { askState, type JudgeState } from "./ask-state.ts";
import { ProbeWorker } from "./probe-worker.ts";

/** The nodes to probe, and the clock. */
export interface ReadinessProbesParts {
  readonly nodes: readonly ClusterNode[];
  readonly clock: Clock;
  /** Default: Kubernetes' own. */
  readonly settings?: Partial<ProbeSettings>;
  /** The states that make a node ready. Default: SERVER_ACTIVE. */
  readonly accepts?: JudgeState;
}

/** A change of a node's readiness. */
export interface ReadinessChange {
  readonly node: string;
  readonly isReady: boolean;
  /** On the clock of the probes. */
  readonly atMs: number;
}

/** The results of the probes. */
export interface ReadinessProbes {
  isReady(node: string): boolean;
  /** The ready nodes, in their order. */
  readonly ready: readonly string[];
  /** Calls back when a node's readiness changes; the returned function ends that. */
  onChange(listener: (change: ReadinessChange) => void): () => void;
  /** @deprecated Use `onChange`. */
  onTurn(listener: (change: ReadinessChange) => void): () => void;
  /** Stops the probes and their pending calls. */
  stop(): void;
}

/**
 * A readiness probe for each node, as in Kubernetes: every period a new connection asks for the state, over the link
 * `client:NAME`; an accepted state within the timeout is a success. A node becomes ready after a number of successes in
 * a row and unready after a number of failures in a row. Nodes start as not ready; the first probes are spread over one
 * period.
 */
export function startReadinessProbes(parts: ReadinessProbesParts): ReadinessProbes {
  const { nodes, clock, accepts = (state) => state === "SERVER_ACTIVE" } = parts;
  const timings = { initialDelayMs: 0, ...defaultProbe, ...parts.settings };
  const stopping = new AbortController();
  const listeners = new Set<(change: ReadinessChange) => void>();
  const ready = new Set<string>();
  const workers = nodes.map((node, index) => {
    const worker = new ProbeWorker({
      clock,
      role: "readiness",
      timings,
      answer: async () => ({
        isSuccess: await askState(node, { clock, accepts, stopping, ...timings }),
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
