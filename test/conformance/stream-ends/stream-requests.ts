import * as lnd from "@leaderlab/proto/lnd";
import type { StreamRequest } from "./open-stream.ts";

/** What the calls refer to. */
export interface Subjects {
  readonly peerKey: Buffer;
  /** An open channel that may be closed. */
  readonly spareChannel: string;
  /** The channel over which the peer's hold invoice is paid. */
  readonly paymentChannelId: string;
  readonly holdInvoice: string;
  readonly holdHash: Buffer;
  /** The hash of an open invoice of the node. */
  readonly ownHash: Buffer;
}

const [ln, router, invoices, chain] = [
  lnd.lightning.methods,
  lnd.router.methods,
  lnd.invoices.methods,
  lnd.chainNotifier.methods,
];

/** Encodes 32 bytes for a REST path. */
export const toPath = (bytes: Buffer) => `${bytes.toString("base64url")}=`;

/** A script that no transaction pays. */
const unusedScript = Buffer.concat([Buffer.from([0, 20]), Buffer.alloc(20, 7)]);

const subscriptions = [
  { method: ln.SubscribeInvoices, route: "GET /v1/invoices/subscribe" },
  { method: ln.SubscribeTransactions, route: "GET /v1/transactions/subscribe" },
  { method: ln.SubscribeChannelEvents, route: "GET /v1/channels/subscribe" },
  { method: ln.SubscribePeerEvents, route: "GET /v1/peers/subscribe" },
  { method: ln.SubscribeChannelGraph, route: "GET /v1/graph/subscribe" },
  { method: ln.SubscribeChannelBackups, route: "GET /v1/channels/backup/subscribe" },
  { method: ln.SubscribeCustomMessages, route: "GET /v1/custommessage/subscribe" },
  { method: ln.ChannelAcceptor, route: "POST /v1/channels/acceptor" },
  {
    method: ln.RegisterRPCMiddleware,
    route: "POST /v1/middleware",
    request: { register: { middleware_name: "bystander", custom_macaroon_caveat_name: "unused" } },
    responses: 1,
  },
  { method: lnd.state.methods.SubscribeState, route: "GET /v1/state/subscribe", responses: 1 },
  { method: router.TrackPayments, route: "GET /v2/router/payments", responses: 1 },
  { method: router.SubscribeHtlcEvents, route: "GET /v2/router/htlcevents", responses: 1 },
  { method: router.HtlcInterceptor, route: "POST /v2/router/htlcinterceptor" },
  { method: invoices.HtlcModifier, route: "POST /v2/invoices/htlcmodifier" },
  {
    method: chain.RegisterBlockEpochNtfn,
    route: "POST /v2/chainnotifier/register/blocks",
    request: {},
    responses: 1,
  },
  {
    method: chain.RegisterConfirmationsNtfn,
    route: "POST /v2/chainnotifier/register/confirmations",
    request: { txid: Buffer.alloc(32), script: unusedScript, num_confs: 1, height_hint: 1 },
  },
  {
    method: chain.RegisterSpendNtfn,
    route: "POST /v2/chainnotifier/register/spends",
    request: { script: unusedScript, height_hint: 1 },
  },
];

/** Returns a call of every streaming RPC, in an order in which each stays open. */
export function listStreamRequests(subjects: Subjects): readonly StreamRequest[] {
  const { peerKey, paymentChannelId, holdInvoice, holdHash, ownHash } = subjects;
  const [txid, index] = subjects.spareChannel.split(":");
  return [
    {
      method: router.SendPaymentV2,
      route: "POST /v2/router/send",
      request: {
        payment_request: holdInvoice,
        timeout_seconds: 60,
        outgoing_chan_ids: [paymentChannelId],
      },
      responses: 2,
    },
    {
      method: router.TrackPaymentV2,
      route: `GET /v2/router/track/${toPath(holdHash)}`,
      request: { payment_hash: holdHash },
      responses: 1,
    },
    {
      method: invoices.SubscribeSingleInvoice,
      route: `GET /v2/invoices/subscribe/${toPath(ownHash)}`,
      request: { r_hash: ownHash },
      responses: 1,
    },
    {
      method: ln.OpenChannel,
      route: "POST /v1/channels/stream",
      request: { node_pubkey: peerKey, local_funding_amount: 100_000, private: true },
      responses: 1,
    },
    {
      method: ln.CloseChannel,
      route: `DELETE /v1/channels/${txid}/${index}?sat_per_vbyte=2`,
      request: {
        channel_point: { funding_txid_str: txid, output_index: Number(index) },
        sat_per_vbyte: 2,
      },
      responses: 1,
    },
    ...subscriptions,
  ] as readonly StreamRequest[];
}
