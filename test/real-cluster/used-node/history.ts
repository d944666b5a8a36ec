import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { awaitSync, type Chain, openChannel } from "../chain.ts";
import type { Resources } from "../environment.ts";
import { type LndClient, paymentTimeoutMs, type Wallet } from "../lnd-client.ts";
import { LndPeer } from "../lnd-peer.ts";
import { waitFor } from "../wait-for.ts";
import { commonSettings } from "./common-settings.ts";

/** lnd signs one commitment for many payments, so concurrent ones are much cheaper. */
const concurrency = 64;
const yearSeconds = 365 * 86_400;

/** Pays a new invoice, and repeats that until a payment succeeds. */
export async function payUntilSettled(
  payer: Wallet,
  payee: Pick<Wallet, "createInvoice">,
): Promise<void> {
  await waitFor("a payment", async () => {
    const invoice = await payee.createInvoice();
    return invoice !== undefined && payer.pay(invoice);
  });
}

/** Starts an lnd with the common settings and `flags`, and gives it a channel to a new peer. */
export async function startPair(
  { folder, defer }: Resources,
  chain: Chain,
  flags: readonly string[],
): Promise<{ node: LndPeer; peer: LndPeer }> {
  const start = async (name: string, own: readonly string[]) => {
    const common = [...chain.lndFlags, "--debuglevel=warn"];
    const lnd = defer(await LndPeer.start(join(folder, name), [...common, ...own]));
    await awaitSync(chain, lnd);
    return lnd;
  };
  const node = await start("node", [...commonSettings, ...flags]);
  const peer = await start("peer", []);
  const pubkey = await peer.read("/v1/getinfo", "identity_pubkey");
  await openChannel(chain, node, { pubkey, host: peer.address, rewardHeight: 1 });
  await payUntilSettled(node, peer);
  return { node, peer };
}

/**
 * Adds `count` invoices and as many payments to a node. One invoice in 100 stays open, and one
 * payment in 20 fails at its payee. The others settle.
 */
export async function addHistory(node: LndClient, peer: LndClient, count: number): Promise<void> {
  const pubkey = await peer.read("/v1/getinfo", "identity_pubkey");
  const dest = Buffer.from(pubkey, "hex").toString("base64");
  const payUnknownHash = () => {
    const payment = { dest, amt: 1000, payment_hash: randomBytes(32).toString("base64") };
    const limits = { timeout_seconds: 60, no_inflight_updates: true };
    return node.call("/v2/router/send", { ...payment, ...limits }, paymentTimeoutMs);
  };
  const leaveOpen = () => node.read("/v1/invoices", "r_hash", { value: 1000, expiry: yearSeconds });
  // The peer pays less, because more of its payments succeed. That keeps the channel balanced.
  const inbound = { createInvoice: () => node.createInvoice(960) };
  let started = 0;
  const work = async () => {
    while (started < count) {
      const number = ++started;
      await (number % 20 === 0 ? payUnknownHash() : payUntilSettled(node, peer));
      await (number % 100 === 0 ? leaveOpen() : payUntilSettled(peer, inbound));
      if (number % 5000 === 0) console.error(`${number} invoices and payments`);
    }
  };
  await Promise.all(Array.from({ length: concurrency }, work));
}
