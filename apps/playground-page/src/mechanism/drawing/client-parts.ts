import { formatSatoshis } from "@leaderlab/cluster/state";
import { findLastRequest } from "../../view/last-request.ts";
import { applyPaymentEvent, type PaymentView } from "../../view/money-view.ts";
import { type DrawingInput, namesAny, type Part } from "./drawing-input.ts";

/** A box beside the rows: the clients, a peer or the database. */
export interface ServiceBox extends Part {
  readonly title: string;
}

/** The way from the clients to one node, or from the node to the peer that it pays. */
export interface RouteView {
  /** Undefined if the node gets no traffic. */
  readonly request: Part | undefined;
  readonly probe: Part | undefined;
}

function showsProbes(input: DrawingInput): boolean {
  return input.labels?.showsProbe === true || namesAny(input, "probe");
}

/** Returns the nodes that get the clients' requests. */
function listTargets(input: DrawingInput): readonly string[] {
  const { proxyTarget, ready = [] } = input.state;
  if (input.isGuessing && showsProbes(input)) return [];
  if (proxyTarget === undefined) return ready;
  return proxyTarget === null ? [] : [proxyTarget];
}

function listPayments({ events }: DrawingInput): readonly PaymentView[] {
  const payments: PaymentView[] = [];
  for (const event of events) applyPaymentEvent(payments, event);
  return payments;
}

/** Describes the traffic to a node and the result of its readiness probe. */
export function viewRoute(name: string, input: DrawingInput): RouteView {
  const isReady = input.state.ready?.includes(name) ?? false;
  const verdict = isReady ? "passes" : "fails";
  const probe = { shows: `${name}.probe`, states: [verdict], text: `probe ${verdict}` };
  return {
    request: viewPayment(name, input) ?? viewRequest(name, input),
    probe: showsProbes(input) && !input.isGuessing ? probe : undefined,
  };
}

function viewRequest(name: string, input: DrawingInput): Part | undefined {
  if (!listTargets(input).includes(name)) return undefined;
  const result = (input.isGuessing ? undefined : findLastRequest(name, input)) ?? "routed";
  return {
    shows: `${name}.request`,
    states: [result],
    text: { succeeded: "served", failed: "failing", routed: "" }[result],
    isProblem: result === "failed",
  };
}

function viewPayment(name: string, input: DrawingInput): Part | undefined {
  const payment = listPayments(input).findLast(({ from }) => from === name);
  if (payment === undefined) return undefined;
  const isOpen = payment.toMs === undefined || input.isGuessing;
  const result = isOpen ? "sent" : payment.isSettled ? "succeeded" : "failed";
  return {
    shows: `${name}.request`,
    states: [result, "payment"],
    text: result === "failed" ? "refused" : `${formatSatoshis(payment.satoshis)} sat`,
    isProblem: result === "failed",
  };
}

/** Describes whoever calls the nodes, or the peer that they pay. Undefined if there is neither. */
export function viewClients(input: DrawingInput): ServiceBox | undefined {
  const { state, labels, isGuessing } = input;
  const hasProxy = state.proxyTarget !== undefined;
  if (!hasProxy && state.ready === undefined && !showsProbes(input)) return viewPayee(input);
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

function viewPayee(input: DrawingInput): ServiceBox | undefined {
  const payments = listPayments(input);
  const title = payments[0]?.to;
  if (title === undefined) return undefined;
  if (input.isGuessing) return { shows: title, title, states: [], text: "got ? sat" };
  const settled = payments.filter(({ to, isSettled }) => to === title && isSettled);
  const satoshis = settled.reduce((sum, payment) => sum + payment.satoshis, 0);
  return {
    shows: title,
    title,
    states: [["unpaid", "paid"][settled.length] ?? "paidAgain"],
    text: `got ${formatSatoshis(satoshis)} sat`,
    isProblem: settled.length > 1,
  };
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
