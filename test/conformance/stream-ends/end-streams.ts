import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { type NodeAccess, type OpenStream, openStream, type Transport } from "./open-stream.ts";
import { listStreamRequests, type Subjects } from "./stream-requests.ts";

/** The flags that both nodes need. */
export const nodeFlags = ["--maxpendingchannels=10", "--rpcmiddleware.enable"];

/** The recording of real lnd: by signal, transport and method, how often each ending occurred. */
export const recordingUrl = new URL("../../data/lnd-stream-ends.json", import.meta.url);
export type Recording = Record<string, Record<string, Record<string, Record<string, number>>>>;

/** A node with a large channel to a peer, simulated or real. */
export interface TwoNodes {
  readonly node: NodeAccess;
  readonly peer: NodeAccess;
  /** The address at which the peer accepts connections. */
  readonly peerAddress: string;
  /** Pays an address, and mines a block. */
  fund(address: string, satoshis: number): Promise<unknown>;
  mine(blocks: number): Promise<unknown>;
  /** Lets the nodes work for a moment. */
  pause(): Promise<unknown>;
  /** Resolves when the node has received this many streams, some of which send nothing. */
  untilOpen(count: number): Promise<unknown>;
}

const ln = lnd.lightning.methods;
const maxPolls = 100_000;

async function until(nodes: TwoNodes, condition: () => boolean | Promise<boolean>): Promise<void> {
  for (let polls = 0; !(await condition()); polls++) {
    assert.ok(polls < maxPolls, `timed out: ${condition}`);
    await nodes.pause();
  }
}

/** Makes a unary call on a connection of its own. */
export async function call<T extends MethodTypes & { kind: "unary" }>(
  { grpc, cert, macaroon }: NodeAccess,
  method: MethodDefinition<T>,
  request: T["requestInput"],
): Promise<T["response"]> {
  const client = createRpcClient(grpc, { ca: cert });
  return client.unary(method, request, { metadata: { macaroon } }).finally(() => client.close());
}

/** Funds the node, and opens a channel to the peer. Resolves with it when it is active. */
export async function openChannel(nodes: TwoNodes, satoshis: number) {
  const { node, peer } = nodes;
  const { address } = await call(node, ln.NewAddress, {});
  await nodes.fund(address, satoshis + 1_000_000);
  const { identity_pubkey } = await call(peer, ln.GetInfo, {});
  if ((await call(node, ln.ListChannels, {})).channels.length === 0) {
    const addr = { pubkey: identity_pubkey, host: nodes.peerAddress };
    await call(node, ln.ConnectPeer, { addr, perm: true });
  }
  await until(nodes, async () => {
    const infos = await Promise.all([node, peer].map((each) => call(each, ln.GetInfo, {})));
    const { confirmed_balance } = await call(node, ln.WalletBalance, {});
    const isFunded = Number(confirmed_balance) > satoshis;
    return isFunded && infos.every((info) => info.synced_to_chain && info.num_peers > 0);
  });
  const peerKey = Buffer.from(identity_pubkey, "hex");
  const order = { node_pubkey: peerKey, local_funding_amount: satoshis, private: true };
  const point = await call(node, ln.OpenChannelSync, order);
  const txid = Buffer.from(point.funding_txid_bytes ?? []).reverse();
  const channelPoint = `${txid.toString("hex")}:${point.output_index}`;
  await nodes.mine(6);
  let channels: readonly lnd.Channel[] = [];
  await until(nodes, async () => {
    ({ channels } = await call(node, ln.ListChannels, {}));
    const isSynced = (await call(node, ln.GetInfo, {})).synced_to_chain;
    const isListed = channels.some(({ channel_point }) => channel_point === channelPoint);
    return isSynced && isListed && channels.every(({ active }) => active);
  });
  return { peerKey, channelPoint, channels };
}

async function prepare(nodes: TwoNodes): Promise<Subjects> {
  const { peerKey, channelPoint, channels } = await openChannel(nodes, 100_000);
  const [largest] = channels.toSorted((a, b) => Number(b.capacity) - Number(a.capacity));
  const holdHash = randomBytes(32);
  const terms = { hash: holdHash, value: 1000 };
  const held = await call(nodes.peer, lnd.invoices.methods.AddHoldInvoice, terms);
  const { r_hash: ownHash } = await call(nodes.node, ln.AddInvoice, { value: 1000 });
  return {
    peerKey,
    spareChannel: channelPoint,
    paymentChannelId: largest?.chan_id ?? "",
    holdInvoice: held.payment_request,
    holdHash,
    ownHash,
  };
}

/**
 * Opens every stream over one transport, calls `stopNode`, and returns how each has ended, by method.
 * Plain REST cannot keep a bidirectional stream open, so it has none.
 */
export async function endStreams(
  nodes: TwoNodes,
  transport: Transport,
  stopNode: () => Promise<unknown>,
): Promise<Record<string, string>> {
  const subjects = await prepare(nodes);
  const client = createRpcClient(nodes.node.grpc, { ca: nodes.node.cert });
  const streams = new Map<string, OpenStream>();
  try {
    for (const request of listStreamRequests(subjects)) {
      if (transport === "rest" && request.method.kind === "bidi") continue;
      const stream = openStream(transport, request, nodes.node, client);
      streams.set(request.method.name, stream);
      await until(nodes, () => !!stream.ending || stream.responses >= (request.responses ?? 0));
    }
    const listEnded = () => [...streams].filter(([, { ending }]) => ending !== undefined);
    assert.deepEqual(listEnded(), [], "these streams ended too early");
    await nodes.untilOpen(streams.size);
    assert.deepEqual(listEnded(), [], "these streams ended too early");
    await stopNode();
    await until(nodes, () => listEnded().length === streams.size);
  } finally {
    client.close();
  }
  await call(nodes.peer, lnd.invoices.methods.CancelInvoice, { payment_hash: subjects.holdHash });
  return Object.fromEntries([...streams].map(([method, { ending = "" }]) => [method, ending]));
}
