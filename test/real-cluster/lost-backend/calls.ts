/** The REST calls that are made while a node's bitcoind is down, both to real lnd and to a lab. */
import type { Json } from "../request-json.ts";

/** What the calls refer to. It is collected before bitcoind stops. */
export interface Fixtures {
  readonly peerKey: string;
  /** An unpaid invoice of the peer. */
  readonly invoice: string;
  /** An address of the peer. */
  readonly address: string;
  readonly channelPoint: string;
  readonly blockHash: string;
}

export type Request = readonly [path: string, body?: object | undefined, method?: "DELETE"];

const base64 = (hex: string) => Buffer.from(hex, "hex").toString("base64");

/** Returns the call that pays an invoice, and is answered only with the outcome. */
export const toPayment = (invoice: string) =>
  [
    "/v2/router/send",
    { payment_request: invoice, timeout_seconds: 60, no_inflight_updates: true },
  ] as const;

/** Lists the calls by their method. Reads come first, because a write that hangs may hold a lock. */
export function listCalls(fixtures: Fixtures): Readonly<Record<string, Request>> {
  const { peerKey, invoice, address, channelPoint, blockHash } = fixtures;
  const channel = `/v1/channels/${channelPoint.replace(":", "/")}`;
  const hash = Buffer.from(blockHash, "hex").reverse().toString("base64url");
  return {
    GetState: ["/v1/state"],
    WalletBalance: ["/v1/balance/blockchain"],
    ChannelBalance: ["/v1/balance/channels"],
    ListChannels: ["/v1/channels"],
    PendingChannels: ["/v1/channels/pending"],
    ClosedChannels: ["/v1/channels/closed"],
    ListPeers: ["/v1/peers"],
    ListInvoices: ["/v1/invoices"],
    ListPayments: ["/v1/payments"],
    ListUnspent: ["/v2/wallet/utxos", { max_confs: 1000 }],
    GetTransactions: ["/v1/transactions"],
    PendingSweeps: ["/v2/wallet/sweeps/pending"],
    DecodePayReq: [`/v1/payreq/${invoice}`],
    DescribeGraph: ["/v1/graph"],
    FeeReport: ["/v1/fees"],
    SignMessage: ["/v1/signmessage", { msg: "AA==" }],
    NewAddress: ["/v1/newaddress"],
    AddInvoice: ["/v1/invoices", { value: 1000, private: true }],
    AddHoldInvoice: ["/v2/invoices/hodl", { value: 1000, hash: base64("11".repeat(32)) }],
    GetInfo: ["/v1/getinfo"],
    GetRecoveryInfo: ["/v1/getrecoveryinfo"],
    GetBestBlock: ["/v2/chainkit/bestblock"],
    GetBlockHash: ["/v2/chainkit/blockhash?block_height=1"],
    GetBlockHeader: [`/v2/chainkit/blockheader?block_hash=${hash}=`],
    QueryRoutes: [`/v1/graph/routes/${peerKey}/1000`],
    EstimateRouteFee: ["/v2/router/route/estimatefee", { dest: base64(peerKey), amt_sat: 1000 }],
    BuildRoute: ["/v2/router/route", { amt_msat: 1000, hop_pubkeys: [base64(peerKey)] }],
    "WalletKit.EstimateFee": ["/v2/wallet/estimatefee/6"],
    SendPaymentV2: toPayment(invoice),
    "Lightning.EstimateFee": [`/v1/transactions/fee?AddrToAmount[${address}]=10000&target_conf=6`],
    SendCoins: ["/v1/transactions", { addr: address, amount: 10_000, sat_per_vbyte: 5 }],
    OpenChannelSync: [
      "/v1/channels",
      { node_pubkey: base64(peerKey), local_funding_amount: 100_000, sat_per_vbyte: 5 },
    ],
    CloseChannel: [`${channel}?sat_per_vbyte=5`, undefined, "DELETE"],
  };
}

/** Reduces a reply to whether it came, and to its error. */
export function summarize(reply: Json): string {
  if (reply === undefined) return "no answer";
  const { message } = reply.error ?? reply;
  return message === undefined
    ? "ok"
    : `error: ${message}`.replace(/127\.0\.0\.1:\d+/g, "HOST").replace(/id: \d+/, "id: N");
}
