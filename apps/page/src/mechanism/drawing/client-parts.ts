import { findLastRequest, findLinkCut } from "@leaderlab/cluster-core/state";
import { type DrawingInput, isNodeDown, type Part, type ServiceBox } from "./drawing-input.ts";
import { findRequest, type Packet } from "./live-parts.ts";
import { viewApp, viewPayment } from "./payment-parts.ts";
import { listReadyNodes } from "./probe-parts.ts";

/** The traffic to a node. */
export interface RequestPart extends Part {
  /** The request that a live lab has just made. */
  readonly packet?: Packet | undefined;
}

/** In a lesson about probes, the traffic would give away the answer. */
function hidesTraffic(input: DrawingInput): boolean {
  return input.isGuessing && input.shown.has("probe") && !input.shown.has("details");
}

/** Returns the nodes that get the clients' requests. */
function listTargets(input: DrawingInput): readonly string[] {
  const { proxyTarget } = input.state;
  if (hidesTraffic(input) || proxyTarget === null) return [];
  return proxyTarget === undefined ? listReadyNodes(input) : [proxyTarget];
}

/** Describes the traffic to a node. Undefined if it gets none. */
export function viewRequest(name: string, input: DrawingInput): RequestPart | undefined {
  if (input.shown.has("app")) return viewPayment(name, input);
  if (!input.shown.has("proxy") || hidesTraffic(input)) return undefined;
  const broken = { shows: `${name}.request`, states: ["failed", "broken"], isProblem: true };
  const sender = input.state.proxyTarget === undefined ? "client" : "proxy";
  if (findLinkCut(input.state, sender, name)) return { ...broken, text: "partitioned" };
  // A client can also call a node directly, and that link can be cut while the proxy's works.
  const direct = findLinkCut(input.state, "client", name) && { text: "no direct calls" };
  if (!listTargets(input).includes(name)) return direct && { ...broken, ...direct };
  if (isNodeDown(name, input)) return { ...broken, text: "failing" };
  const result = (input.isGuessing ? undefined : findLastRequest(name, input)) ?? "routed";
  return {
    shows: `${name}.request`,
    states: [result],
    text: { succeeded: "served", failed: "failing", routed: "" }[result],
    isProblem: result === "failed",
    packet: findRequest(name, input),
    ...(result !== "failed" && direct),
  };
}

/** Describes what is in front of the nodes: an app, the proxy or the clients. */
export function viewClients(input: DrawingInput): ServiceBox | undefined {
  const { state, labels, isGuessing } = input;
  const hasProxy = state.proxyTarget !== undefined;
  if (input.shown.has("app")) return viewApp(input);
  if (!input.shown.has("proxy")) return undefined;
  const box = { shows: "proxy", title: labels?.clients ?? (hasProxy ? "Proxy" : "Clients") };
  const targets = listTargets(input);
  if (isGuessing) return { ...box, states: [], text: hidesTraffic(input) ? "?" : "" };
  const failed = targets.filter((name) => findLastRequest(name, input) === "failed");
  if (targets.length === 0)
    return {
      ...box,
      states: ["failing"],
      text: hasProxy ? "no backend" : "no node is ready",
      isProblem: !!state.outage,
    };
  if (failed.length > 0 && failed.length < targets.length) {
    const text = `${failed.length} of ${targets.length} fail`;
    return { ...box, states: ["mixed"], text, isProblem: true };
  }
  if (failed.length > 0) return { ...box, states: ["failing"], text: "errors", isProblem: true };
  const names = targets.length > 2 ? `${targets.length} nodes` : targets.toSorted().join(", ");
  return { ...box, states: ["serving"], text: `${hasProxy ? "sends clients " : ""}to ${names}` };
}
