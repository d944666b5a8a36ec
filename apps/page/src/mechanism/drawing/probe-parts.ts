import type { NodeState } from "@leaderlab/cluster-core/state";
import { defaultProbe, type ProbeRequest } from "../../view/probe-request.ts";
import type { DrawingInput, Part } from "./drawing-input.ts";

/** A node's readiness, and what is needed to run its probe. */
export interface ProbePart extends Part, ProbeRequest {
  readonly node: string;
  /** Says how readiness decides where the traffic goes. */
  readonly routing: string;
}

/**
 * Returns the ready nodes. If the run has periodic probes, those are their recorded results, as on
 * the timeline. Otherwise they are the nodes on which the default probe would pass now.
 */
export function listReadyNodes({ state, probeCommand }: DrawingInput): readonly string[] {
  if (state.ready !== undefined || probeCommand !== undefined) return state.ready ?? [];
  return state.nodes
    .filter((node) => getProbedState(node) === "SERVER_ACTIVE")
    .map(({ name }) => name);
}

function getProbedState({ state, isPaused }: NodeState): ProbeRequest["state"] {
  return isPaused ? "hanging" : (state ?? "nothing-listening");
}

/** Describes a node's readiness probe. Undefined during the guess, and if the lesson hides it. */
export function viewProbe(node: NodeState, input: DrawingInput): ProbePart | undefined {
  if (!input.shown.has("probe") || input.isGuessing) return undefined;
  const isReady = listReadyNodes(input).includes(node.name);
  // A node that has stopped answering stays ready until enough probes have failed.
  const readyText = node.state === null || node.isPaused ? "still ready" : "ready";
  return {
    shows: `${node.name}.probe`,
    states: [isReady ? "passes" : "fails"],
    text: isReady ? readyText : "not ready",
    node: node.name,
    command: input.probeCommand ?? defaultProbe,
    state: getProbedState(node),
    routing: describeRouting(input),
  };
}

function describeRouting({ state, probeCommand }: DrawingInput): string {
  if (state.proxyTarget !== undefined) {
    const lag = state.ready
      ? "The probe runs periodically, so readiness lags behind the node. "
      : "";
    return `${lag}The proxy checks each node's state itself, and sends clients to one node at a time.`;
  }
  if (state.ready !== undefined && probeCommand === undefined)
    return "This command is only an example: the run recorded which nodes were ready, but not which probe it used.";
  return "Kubernetes or a load balancer repeats the probe, and sends clients to every node that passes.";
}
