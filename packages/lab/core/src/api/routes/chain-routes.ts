import { withTimeout } from "@leaderlab/clock";
import { ScenarioNetwork } from "@leaderlab/cluster-core/memory";
import { nextState } from "@leaderlab/cluster-core/state";
import { isLabRefusal } from "@leaderlab/lnd-sim";
import * as z from "zod";
import { conflict, invalid } from "../../messages/refusals.ts";
import { openChannel, requireChain } from "../../nodes/open-channel.ts";
import { requireBackend } from "../../running/lab-counterparty.ts";
import { flag } from "../http/read-input.ts";
import { listOf, number, object, text } from "../schemas/json-schema.ts";
import { ref } from "../schemas/schemas.ts";
import { payInvoiceRoute } from "./counterparty-routes.ts";
import { route } from "./route.ts";

/** How long a request waits for a payment's result, in real time. */
const paymentTimeoutMs = 20_000;

const nodeName = z.string("a node's name").min(1);
const amount = z.int("a whole number of satoshis").min(0);
/** The counterparty checks it, and names its limit. */
const count = z.number("a whole number").meta({ type: "integer" }).default(1);
const fee = z.uint32("a whole number from 0 to 4294967295");

/** The routes for the lab's chain and channels. Most return 409 if the lab has no chain. */
export const chainRoutes = [
  route("GET /api/chain", {
    summary: "The newest block of the lab's chain.",
    reply: ref("Block"),
    errors: [409],
    handle: ({ network }) => requireChain(network).tip,
  }),
  route("POST /api/chain/mine", {
    summary: "Mines blocks; the reply is the last one.",
    body: z.object({
      blocks: count,
      address: z.string().optional().describe("Gets the rewards."),
      exclude: z.array(z.string()).optional().describe("The txids that stay unconfirmed."),
    }),
    refusesNull: true,
    reply: ref("Block"),
    errors: [409],
    handle: ({ counterparty }, { blocks, ...options }) => counterparty.mine(blocks, options),
  }),
  route("POST /api/chain/fund", {
    summary:
      "Pays satoshis to a node or an address, and mines a block unless `confirmed` is false.",
    body: z.object({
      to: z.string(),
      satoshis: amount,
      confirmed: z.boolean().default(true),
      outputs: z
        .array(z.object({ to: z.string(), satoshis: amount }))
        .optional()
        .describe("Further outputs of the same transaction."),
    }),
    refusesNull: true,
    reply: object({ txid: text }),
    errors: [409],
    handle: ({ counterparty }, { to, satoshis, ...options }) =>
      counterparty.fund(to, satoshis, options),
  }),
  route("POST /api/chain/replace", {
    summary: "Replaces an unconfirmed deposit, with a higher fee or by paying its sender instead.",
    body: z.object({ txid: z.string(), how: z.enum(["bump", "redirect"]).default("bump") }),
    refusesNull: true,
    reply: object({ txid: text }),
    errors: [409],
    handle: ({ counterparty }, { txid, how }) => counterparty.replaceTransaction(txid, how),
  }),
  route("POST /api/chain/reorg", {
    summary: "Replaces the last `depth` blocks by `depth + 1` others; the reply is the new tip.",
    body: z.object({
      depth: count,
      outcome: z
        .enum(["reconfirm", "unconfirm", "drop"])
        .default("reconfirm")
        .describe("What becomes of their transactions."),
    }),
    refusesNull: true,
    reply: ref("Block"),
    errors: [409],
    handle: ({ counterparty }, { depth, outcome }) => counterparty.reorg(depth, outcome),
  }),
  route("POST /api/chain/fee-rate", {
    summary: "Sets the fee rate that the chain estimates.",
    body: z.object({ satPerVbyte: z.number() }),
    reply: object({ satPerVbyte: number }),
    errors: [409],
    handle: ({ counterparty }, { satPerVbyte }) => counterparty.setFeeRate(satPerVbyte),
  }),
  route("GET /api/channels", {
    summary: "The channels that are not closed, with their balances in satoshis.",
    reply: listOf(ref("Channel")),
    handle: ({ cluster: { timeline } }) =>
      timeline.events.reduce(nextState, timeline.before).channels,
  }),
  route("POST /api/channels", {
    summary: "Funds and opens a channel, and mines its confirmations.",
    body: z.object({
      from: nodeName.describe("A peer, or lnd for the cluster."),
      to: nodeName,
      capacity: amount.describe("In satoshis, from 20000 to 16777215."),
      pushed: amount.default(0).describe("The other side's initial balance."),
      baseFeeMsat: fee.optional().describe("What the funder charges to forward. Default 1000."),
      feeRatePpm: fee
        .optional()
        .describe("The funder's fee rate, in parts per million. Default 1."),
      private: flag.default(false).describe("Whether it stays unannounced; default false."),
      confirmed: flag.default(true).describe("With false, it stays pending, and its id is 0."),
    }),
    bodyName: "ChannelOrder",
    reply: object({ channelPoint: text, id: text }),
    status: 201,
    errors: [409],
    handle: (context, { confirmed, ...order }) => openChannel(context, order, { confirmed }),
  }),
  route("POST /api/payments", {
    summary:
      "Makes one node pay a new invoice from another. If you send `invoice` instead of `to`, it is the same as /api/invoices/pay.",
    body: z.object({
      from: nodeName.describe("A peer, a node, or lnd for whichever node leads."),
      to: nodeName,
      satoshis: amount.min(1, "1 or more"),
    }),
    bodyName: "PaymentOrder",
    reply: ref("PaymentResult"),
    errors: [404, 409],
    delegate: (body) => ("invoice" in body || !("to" in body) ? payInvoiceRoute : undefined),
    handle({ cluster, clock, network, lab }, order) {
      if (lab) requireBackend(lab.nodes, order.from);
      const payment = mapRefusalToBadRequest(() =>
        new ScenarioNetwork(cluster, requireChain(network)).pay(order),
      );
      const message = "the payment has no result yet; the timeline will show it";
      return withTimeout(clock, paymentTimeoutMs, payment, {
        createError: () => conflict(message),
      });
    },
  }),
];

/** Runs `work`, and turns a rejection by the ledger or a node into a 400. */
async function mapRefusalToBadRequest<T>(work: () => T | Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw isLabRefusal(error) ? invalid(error.message) : error;
  }
}
