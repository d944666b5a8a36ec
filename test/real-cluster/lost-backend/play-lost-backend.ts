/** Stops the bitcoind of a single real lnd, whose peer keeps its own, and records what the node does. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { awaitSync, openChannel } from "../chain.ts";
import type { Resources } from "../environment.ts";
import { LndPeer } from "../lnd-peer.ts";
import { readBackendVersions } from "../programs.ts";
import { RealBitcoind } from "../real-bitcoind.ts";
import { payUntilSettled } from "../used-node/history.ts";
import { clock, startStopwatch, waitFor } from "../wait-for.ts";
import { listCalls, summarize, toPayment } from "./calls.ts";

const answerTimeoutMs = 3000;
/** Longer than the payment's own timeout. */
const paymentWaitMs = 120_000;
const longTimeoutMs = 600_000;

/** Plays a short outage and a long one side by side, on networks of their own. */
export async function playLostBackend(resources: Resources): Promise<object[]> {
  const [short, long] = await Promise.all([
    startNetwork(resources, "short").then(playShortOutage),
    startNetwork(resources, "long").then(playLongOutage),
  ]);
  return [{ programs: readBackendVersions(), seen: { ...short, ...long } }];
}

async function startNetwork({ folder: parent, defer }: Resources, name: string) {
  const folder = join(parent, name);
  mkdirSync(folder);
  const miner = defer(await RealBitcoind.start(join(folder, "miner")));
  const backend = defer(await RealBitcoind.start(join(folder, "backend"), miner));
  await miner.call("generate", 110);
  const node = defer(await LndPeer.start(join(folder, "node"), backend.lndFlags));
  const peer = defer(await LndPeer.start(join(folder, "peer"), miner.lndFlags));
  for (const lnd of [node, peer]) await awaitSync(miner, lnd);
  const peerKey = await peer.read("/v1/getinfo", "identity_pubkey");
  await openChannel(miner, node, { pubkey: peerKey, host: peer.address, rewardHeight: 1 });
  await payUntilSettled(node, peer);
  return { backend, node, peer, peerKey };
}

type Network = Awaited<ReturnType<typeof startNetwork>>;

/** Makes each call once, and then brings bitcoind back. */
async function playShortOutage({ backend, node, peer, peerKey }: Network) {
  const paymentSeconds = await timePayments(node, peer);
  const calls = listCalls({
    peerKey,
    invoice: await waitFor("an invoice", () => peer.createInvoice()),
    address: await peer.read("/v1/newaddress", "address"),
    channelPoint: (await node.read("/v1/channels", "channels"))[0].channel_point,
    blockHash: await node.read("/v1/getinfo", "block_hash"),
  });
  const ownInvoice = await waitFor("an invoice", () => node.createInvoice());
  await backend.stop();
  const isPaid = await peer.pay(ownInvoice);
  const answers: Record<string, string> = {};
  for (const [name, [path, body, method]] of Object.entries(calls))
    answers[name] = summarize(await node.call(path, body, answerTimeoutMs, method));
  await backend.launch();
  await waitFor("GetInfo", async () => (await node.call("/v1/getinfo"))?.synced_to_chain);
  const isActive = await node.isActive();
  return { paymentSeconds, isPaid, answers, recoversWithoutRestart: isActive };
}

/** Times payments over one channel, while bitcoind is still up. */
async function timePayments(node: LndPeer, peer: LndPeer): Promise<number[]> {
  const times: number[] = [];
  while (times.length < 9) {
    const invoice = await waitFor("an invoice", () => peer.createInvoice());
    const readSeconds = startStopwatch();
    if (await node.pay(invoice)) times.push(readSeconds());
  }
  return times.toSorted((a, b) => a - b);
}

/** Leaves bitcoind down until the node has shut down and failed to start, and then brings both back. */
async function playLongOutage({ backend, node, peer }: Network) {
  const invoice = await waitFor("an invoice", () => peer.createInvoice());
  const readPayment = async () => {
    const { status, htlcs } = (await node.listPayments()).at(-1);
    return { status, htlcCount: htlcs.length };
  };
  await backend.stop();
  const exited = timeExit(node);
  const readSeconds = startStopwatch();
  const reply = await node.call("/v1/getinfo", undefined, longTimeoutMs);
  const getInfo = { answer: summarize(reply), seconds: readSeconds() };
  const answer = summarize(await node.call(...toPayment(invoice), paymentWaitMs));
  const payment = { answer, ...(await readPayment()) };
  const shutdown = await exited;
  await node.launch();
  const failedStart = timeExit(node);
  await clock.sleep(10_000);
  const start = { state: (await node.call("/v1/state"))?.state, ...(await failedStart) };
  await backend.launch();
  await node.launch();
  await node.awaitActive();
  await clock.sleep(answerTimeoutMs);
  return { getInfo, payment, shutdown, start, paymentAfterRestart: await readPayment() };
}

async function timeExit({ process }: LndPeer) {
  const readSeconds = startStopwatch();
  const { code } = await process.ended;
  const lines = process.output.match(/\[CRT\] .*|Shutting down due to error.*/g) ?? [];
  const log = lines.map((line) => line.replace(/127\.0\.0\.1:\d+/g, "HOST"));
  return { seconds: readSeconds(), code, log };
}
