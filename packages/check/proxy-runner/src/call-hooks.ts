import type { Protocol } from "@leaderlab/check-model";
import type { Cluster, ClusterNode } from "@leaderlab/cluster-core";
import type { CallHook } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { type Call, RpcError } from "@leaderlab/rpc";

/** What the nodes have seen of the calls that reached them. */
export interface SeenCalls {
  /** Whether a GetInfo arrived without exactly one macaroon, which real lnd would have refused. */
  hasUnauthenticatedGetInfo: boolean;
  /** Why a node has refused a call for its macaroons. A proxy may hide that error from the client. */
  readonly macaroonRefusals: Map<Protocol, string>;
  /** How many calls of each of an app's methods have reached a serving node. */
  readonly arrivals: Map<string, number>;
  /** The IDs of the invoice subscriptions that reached a node, even if no message reached the client. */
  readonly subscriptions: Set<string>;
  /** How often each write from `toLostMemo` was executed, by its memo. */
  readonly lostWrites: Map<string, number>;
}

const lostPrefix = "lose the response: ";

/** Returns the memo of an invoice whose first response the node loses. */
export const toLostMemo = (id: string) => `${lostPrefix}${id}`;

/** The size of each invoice that ListInvoices returns. */
export const listedInvoiceBytes = 16 * 1024;
const maxListedInvoices = 1024;

/** The methods that only the contract's clients call, because they make no sense in a health check. */
const appMethods = new Set([
  "AddHoldInvoice",
  "AddInvoice",
  "ChannelAcceptor",
  "DeleteAllPayments",
  "GetMissionControlConfig",
  "ListInvoices",
  "ListLeases",
  "LookupInvoice",
  "RegisterRPCMiddleware",
  "SignMessage",
  "SubscribeInvoices",
]);

/**
 * Prepares the nodes for an app's traffic. They require one macaroon on its calls, as lnd does, but
 * accept any, because a proxy may send its own from the user's real node.
 */
export function hookCalls({ nodes }: Cluster): SeenCalls {
  const seen: SeenCalls = {
    hasUnauthenticatedGetInfo: false,
    macaroonRefusals: new Map(),
    arrivals: new Map(),
    subscriptions: new Set(),
    lostWrites: new Map(),
  };
  for (const node of nodes) node.createCallHook = (call) => createHook(node, call, seen);
  return seen;
}

function createHook(node: ClusterNode, call: Call, seen: SeenCalls): CallHook | undefined {
  const { name } = call.method;
  const macaroons = call.metadata("macaroon").length;
  hideMacaroon(call);
  if (name === "GetInfo" && macaroons !== 1) seen.hasUnauthenticatedGetInfo = true;
  if (node.state !== "SERVER_ACTIVE" || !appMethods.has(name)) return undefined;
  seen.arrivals.set(name, (seen.arrivals.get(name) ?? 0) + 1);
  let request: Partial<lnd.Invoice & lnd.ListInvoiceRequest> = {};
  let responseCount = 0;
  return {
    request(message) {
      if (macaroons !== 1) refuse(call, `expected 1 macaroon, got ${macaroons}`, seen);
      request = message as typeof request;
      if (name === "SubscribeInvoices") seen.subscriptions.add(String(request.settle_index));
      return "pass";
    },
    response(message) {
      // More messages could fill a proxy's buffer, and so hide that it holds back a single one.
      if (name === "SubscribeInvoices") return ++responseCount === 1 ? "pass" : "lose";
      const { memo = "", num_max_invoices: count } = request;
      if (count !== undefined) Object.assign(Object(message), createInvoiceList(Number(count)));
      if (!memo.startsWith(lostPrefix)) return "pass";
      const executions = (seen.lostWrites.get(memo) ?? 0) + 1;
      seen.lostWrites.set(memo, executions);
      if (executions > 1) return "pass";
      node.resetConnection(call.peer);
      return "lose";
    },
    status: () => "pass",
  };
}

/** While a middleware is registered, lnd parses every macaroon, and would refuse a proxy's placeholder. */
function hideMacaroon(call: Call): void {
  const read = call.metadata.bind(call);
  call.metadata = (key) => (key === "macaroon" ? [] : read(key));
}

function refuse({ method, transport }: Call, message: string, seen: SeenCalls): never {
  // A stream may have come over a WebSocket, whose failures are only warnings.
  if (method.kind === "unary")
    seen.macaroonRefusals.set(
      transport === "grpc" ? "grpc" : "rest",
      `lnd refused ${method.name}: ${message}`,
    );
  throw new RpcError("UNKNOWN", message);
}

/** Makes up as many invoices as a client asked for, because adding real ones would take minutes. */
function createInvoiceList(count: number) {
  const invoice = { memo: "x".repeat(listedInvoiceBytes) };
  return { invoices: Array.from({ length: Math.min(count, maxListedInvoices) }, () => invoice) };
}
