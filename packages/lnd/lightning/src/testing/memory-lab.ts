import assert from "node:assert/strict";
import { createVirtualClock, settle } from "@leaderlab/clock";
import * as lnd from "@leaderlab/proto/lnd";
import { formatChannelPoint } from "../chain/channel-point.ts";
import { networkParams } from "../chain/network-params.ts";
import { addressToScript } from "../chain/script.ts";
import { createChainNetwork, createLightningNetwork } from "../htlc/lightning-network.ts";
import { MemoryNode } from "./memory-node.ts";

/** The methods of lnd's larger services. */
export const [ln, kit, router, invoices] = [
  lnd.lightning.methods,
  lnd.walletKit.methods,
  lnd.router.methods,
  lnd.invoices.methods,
];

/** Gives a node the stores of native SQL. Its data stays in memory. */
export const nativeSqlFlags = [
  "--db.backend=postgres",
  "--db.postgres.dsn=postgres://db",
  "--db.use-native-sql",
];

/** Returns a buffer filled with one value. */
export const bytes = (length: number, value = 1) => Buffer.alloc(length, value);

/** Decodes a hex string. */
export const hex = (text: string) => Buffer.from(text, "hex");

/** A regtest address that belongs to no node. */
export const foreignAddress = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

/** The public key of the private key 1, which belongs to no node. */
export const foreignKey = "0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";

/** Returns the output script for a regtest address. */
export const toScript = (address: string) =>
  addressToScript(address, networkParams("regtest")) ?? assert.fail(`${address} has no script`);

/**
 * Creates a lab of in-memory nodes that pay each other directly. Each start advances the virtual
 * clock by a second.
 */
export function createMemoryLab(
  clock = createVirtualClock(),
  lightning = createLightningNetwork(),
) {
  let seed = 0;
  const serve = async <Node extends MemoryNode>(node: Node, flags: readonly string[]) => {
    await node.launch(["--noseedbackup", ...flags]);
    await clock.advance(1000);
    node.key = (await node.call(ln.GetInfo)).identity_pubkey;
    return node;
  };
  return {
    clock,
    lightning,
    nowUnix: () => Math.floor(clock.unixNow() / 1000),
    serve,
    start: (...flags: string[]) => serve(new MemoryNode({ clock, lightning, seed: ++seed }), flags),
    /** Kills the node if it is running, and starts it again. */
    async restart(node: MemoryNode, ...flags: string[]) {
      await node.process.kill();
      await serve(node, flags);
    },
  };
}

/** Like `createMemoryLab`, with a chain of 100 blocks by default, coins and channels. */
export async function createChainLab(initialHeight = 100) {
  const clock = createVirtualClock();
  const chain = await createChainNetwork(clock, { height: initialHeight });
  const lightning = { ...chain, directPayments: true };
  const { ledger } = lightning;
  const mine = async (blocks = 1) => {
    ledger.mine(blocks);
    await settle();
  };
  /** Pays a node and mines a block. */
  const fund = async (node: MemoryNode, satoshis: number, type?: lnd.AddressType) => {
    const { address } = await node.call(ln.NewAddress, { type });
    const script = toScript(address);
    const { txid, outputs } = ledger.fund(script, BigInt(satoshis));
    const output_index = outputs.findIndex((output) => output.script === script);
    await settle();
    return { address, script, txid, outpoint: { txid_str: txid, output_index } };
  };
  /** Opens a channel and mines six blocks. The default capacity is 1,000,000 satoshis. */
  const open = async (
    from: MemoryNode,
    to: MemoryNode,
    request: lnd.OpenChannelRequestInput = {},
  ) => {
    const { local_funding_amount = 1_000_000 } = request;
    await fund(from, Number(local_funding_amount) + 50_000);
    ledger.connect(from.key, to.key);
    const order = { ...request, node_pubkey: to.keyBytes, local_funding_amount };
    const point = await from.call(ln.OpenChannelSync, order);
    await mine(6);
    const text = formatChannelPoint(point);
    return { point, text, id: ledger.channelAt(text)?.id ?? assert.fail("no channel") };
  };
  const height = () => ledger.chain.tip.height;
  return { ...createMemoryLab(clock, lightning), ledger, mine, fund, open, height };
}

/** Starts a payment with a generous fee limit. */
export function send(payer: MemoryNode, request: lnd.routerrpc.SendPaymentRequestInput) {
  return payer.stream(router.SendPaymentV2, { fee_limit_sat: 1000, ...request });
}

/** Sends a payment, and returns its state once all pending work has settled. */
export async function pay(
  payer: MemoryNode,
  request: lnd.routerrpc.SendPaymentRequestInput,
): Promise<lnd.Payment> {
  const states = send(payer, request);
  return (await states.take()).at(-1) ?? assert.fail(states.end);
}

/** Adds an invoice, and returns it as the `payment_request` field of a SendPaymentV2 request. */
export async function createInvoice(payee: MemoryNode, invoice: lnd.InvoiceInput) {
  const { payment_request } = await payee.call(ln.AddInvoice, invoice);
  return { payment_request };
}
