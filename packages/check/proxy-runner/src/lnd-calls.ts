import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import * as lnd from "@leaderlab/proto/lnd";

/** A call of lnd, in the form that each transport needs. */
export interface LndCall {
  readonly method: MethodDefinition;
  /** Its REST binding. The request's fields become the query, or the body of a POST. */
  readonly verb: "GET" | "POST" | "DELETE";
  readonly path: string;
  /** The request, or the messages that the client sends on a two-way stream. */
  readonly requests: readonly object[];
  /** Whether the client closes its side of a two-way stream after them. Default: false. */
  readonly halfCloses?: boolean;
}

const { methods } = lnd.lightning;

function define<T extends MethodTypes>(
  method: MethodDefinition<T>,
  binding: string,
  ...requests: (T["requestInput"] & object)[]
): LndCall {
  const [verb, path] = binding.split(" ") as [LndCall["verb"], string];
  const messages = requests.length > 0 ? requests : [{}];
  return { method: method as unknown as MethodDefinition, verb, path, requests: messages };
}

const unknownHash = "ab".repeat(32);

/** The calls that the contract's clients make. */
export const lndCalls = {
  getInfo: define(methods.GetInfo, "GET /v1/getinfo"),
  subscribeState: define(lnd.state.methods.SubscribeState, "GET /v1/state/subscribe"),
  /**
   * Gets every invoice after the first, even one that is added while it connects. No invoice is ever
   * settled, so `settle_index` is free to identify the call.
   */
  subscribeInvoices: (id: string) =>
    define(methods.SubscribeInvoices, "GET /v1/invoices/subscribe", {
      add_index: "1",
      settle_index: id,
    }),
  addInvoice: (memo: string) => define(methods.AddInvoice, "POST /v1/invoices", { memo }),
  listInvoices: (count: number) =>
    define(methods.ListInvoices, "GET /v1/invoices", { num_max_invoices: String(count) }),
  lookupUnknownInvoice: define(methods.LookupInvoice, `GET /v1/invoice/${unknownHash}`, {
    r_hash_str: unknownHash,
  }),
  deleteFailedPayments: define(methods.DeleteAllPayments, "DELETE /v1/payments", {
    failed_payments_only: true,
  }),
  getMissionControlConfig: define(
    lnd.router.methods.GetMissionControlConfig,
    "GET /v2/router/mccfg",
  ),
  listLeases: define(lnd.walletKit.methods.ListLeases, "POST /v2/wallet/utxos/leases"),
  addHoldInvoice: (hash: Buffer) =>
    define(lnd.invoices.methods.AddHoldInvoice, "POST /v2/invoices/hodl", { hash }),
  signMessage: (bytes: number) =>
    define(methods.SignMessage, "POST /v1/signmessage", { msg: Buffer.alloc(bytes) }),
  /** Neither side sends a message, and the response does not begin, until a peer opens a channel. */
  channelAcceptor: {
    ...define(methods.ChannelAcceptor, "POST /v1/channels/acceptor"),
    requests: [],
  },
  /**
   * Stands in for every two-way stream, such as ChannelAcceptor, because lnd answers it without the
   * help of a peer. `name` must be unique. lnd reads the `fillers` and ignores them.
   */
  registerMiddleware: (name: string, fillers: readonly object[] = []) =>
    define(
      methods.RegisterRPCMiddleware,
      "POST /v1/middleware",
      { register: { middleware_name: name, custom_macaroon_caveat_name: name } },
      ...fillers,
    ),
} as const;
