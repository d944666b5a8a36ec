import { findLastRequest } from "@leaderlab/lnd-cluster/state";
import {
  type DrawingInput,
  isNodeDown,
  namesAny,
  type Part,
  type ServiceBox,
} from "./drawing-input.ts";
import { viewApp, viewPayment } from "./payment-parts.ts";
import { viewClaim, viewSharedWallet } from "./wallet-parts.ts";

/** The way from the clients to one node, or from the node to the wallet. */
export interface RouteView {
  /** Undefined if the node gets no traffic. */
  readonly request: Part | undefined;
  readonly probe: Part | undefined;
}

function showsProbes(input: DrawingInput): boolean {
  return input.labels?.showsProbe === true || namesAny(input, "probe");
}

function showsClients(input: DrawingInput): boolean {
  const { parts, state } = input;
  const isNamed = parts.length === 0 || parts.includes("proxy") || namesAny(input, "request");
  const exist = state.proxyTarget !== undefined || state.ready !== undefined;
  return showsProbes(input) || (isNamed && exist);
}

/** Returns the nodes that get the clients' requests. */
function listTargets(input: DrawingInput): readonly string[] {
  const { proxyTarget, ready = [] } = input.state;
  if (input.isGuessing && showsProbes(input)) return [];
  if (proxyTarget === undefined) return ready;
  return proxyTarget === null ? [] : [proxyTarget];
}

/** Describes the traffic to a node and the result of its readiness probe. */
export function viewRoute(name: string, input: DrawingInput): RouteView {
  const isReady = input.state.ready?.includes(name) ?? false;
  const verdict = isReady ? "passes" : "fails";
  const probe = { shows: `${name}.probe`, states: [verdict], text: `probe ${verdict}` };
  return {
    request: viewRequest(name, input),
    probe: showsProbes(input) && !input.isGuessing ? probe : undefined,
  };
}

function viewRequest(name: string, input: DrawingInput): Part | undefined {
  if (input.parts.includes("wallet")) return viewClaim(name, input);
  if (input.parts.includes("app")) return viewPayment(name, input);
  if (!showsClients(input) || !listTargets(input).includes(name)) return undefined;
  if (isNodeDown(name, input))
    return {
      shows: `${name}.request`,
      states: ["failed", "broken"],
      text: "failing",
      isProblem: true,
    };
  const result = (input.isGuessing ? undefined : findLastRequest(name, input)) ?? "routed";
  return {
    shows: `${name}.request`,
    states: [result],
    text: { succeeded: "served", failed: "failing", routed: "" }[result],
    isProblem: result === "failed",
  };
}

/** Describes what the lesson names in front of the nodes: the wallet, an app or the clients. */
export function viewClients(input: DrawingInput): ServiceBox | undefined {
  const { state, labels, isGuessing } = input;
  const hasProxy = state.proxyTarget !== undefined;
  if (input.parts.includes("wallet")) return viewSharedWallet(input);
  if (input.parts.includes("app")) return viewApp(input);
  if (!showsClients(input)) return undefined;
  const box = { shows: "proxy", title: labels?.clients ?? (hasProxy ? "Proxy" : "Clients") };
  const targets = listTargets(input);
  if (isGuessing) return { ...box, states: [], text: showsProbes(input) ? "?" : "" };
  const failed = targets.filter((name) => findLastRequest(name, input) === "failed");
  if (targets.length === 0)
    return { ...box, states: ["failing"], text: "no backend", isProblem: !!state.outage };
  if (failed.length > 0 && failed.length < targets.length) {
    const text = `${failed.length} of ${targets.length} fail`;
    return { ...box, states: ["mixed"], text, isProblem: true };
  }
  if (failed.length > 0) return { ...box, states: ["failing"], text: "errors", isProblem: true };
  const names = targets.length > 2 ? `${targets.length} nodes` : targets.toSorted().join(", ");
  return { ...box, states: ["serving"], text: `to ${names}` };
}

/** Describes the Postgres database. Undefined if the nodes keep their data in etcd. */
export function viewDatabase({ events, state, isGuessing }: DrawingInput): ServiceBox | undefined {
  if (!events.some(({ kind }) => kind === "postgresStarted")) return undefined;
  const writers = state.nodes.filter((node) => node.state === "SERVER_ACTIVE");
  const isShared = writers.length > 1 && !isGuessing;
  const names = writers.map(({ name }) => name).join(" and ");
  return {
    shows: "postgres",
    title: "Postgres",
    states: isShared ? ["up", "shared"] : ["up"],
    text: names === "" || isGuessing ? "one database" : `one database, written by ${names}`,
    isProblem: isShared,
  };
}
