import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { chainNotifier, lightning, router } from "@leaderlab/proto/lnd";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import { type Network, startNetwork } from "./index.ts";

let network: Network;
let alice: RpcClient;
let bob: RpcClient;
before(async () => {
  network = await startNetwork({ channels: [], lndFlags: ["--bitcoin.defaultchanconfs=1"] });
  await network.fund("alice", 5_000_000);
  [alice, bob] = ["alice", "bob"].map((name) => {
    const { rpcAddress, cert } = network.node(name);
    return createRpcClient(rpcAddress, { ca: Buffer.from(cert) });
  }) as [RpcClient, RpcClient];
});
after(async () => {
  alice.close();
  bob.close();
  await network.stop();
});

const as = (name: string, signal?: AbortSignal) => ({
  metadata: { macaroon: network.node(name).macaroon },
  ...(signal && { signal }),
});

/** Reads a stream in the background. `next` waits for the first unread message. */
function follow<T>(stream: AsyncIterable<T>) {
  const came: T[] = [];
  let wake = () => {};
  void (async () => {
    for await (const notice of stream) {
      came.push(notice);
      wake();
    }
  })().catch(() => {});
  const next = async (): Promise<T> => {
    while (came.length === 0) {
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
    }
    return came.shift() as T;
  };
  return {
    next,
    take: async (count: number) => {
      const found: T[] = [];
      while (found.length < count) found.push(await next());
      return found;
    },
  };
}

test("each subscriber receives a channel's events in the recorded order", {
  timeout: 30_000,
}, async () => {
  const { methods } = lightning;
  const ended = new AbortController();
  const { signal } = ended;
  const channels = follow(
    alice.serverStream(methods.SubscribeChannelEvents, {}, as("alice", signal)),
  );
  const peers = follow(bob.serverStream(methods.SubscribePeerEvents, {}, as("bob", signal)));
  const transactions = follow(
    alice.serverStream(methods.SubscribeTransactions, {}, as("alice", signal)),
  );
  const blocks = follow(
    alice.serverStream(chainNotifier.methods.RegisterBlockEpochNtfn, {}, as("alice", signal)),
  );
  const htlcs = follow(
    alice.serverStream(router.methods.SubscribeHtlcEvents, {}, as("alice", signal)),
  );
  assert.equal((await blocks.next()).height, network.height, "the best block comes at once");
  assert.ok((await htlcs.next()).subscribed_event !== undefined);

  const { identity_pubkey: pubkey } = await bob.unary(methods.GetInfo, {}, as("bob"));
  // A second reply on the same connection comes only after the subscriptions before it.
  await Promise.all([
    bob.unary(methods.GetInfo, {}, as("bob")),
    alice.unary(methods.GetInfo, {}, as("alice")),
  ]);
  const addr = { pubkey, host: "127.0.0.1:9735" };
  await alice.unary(methods.ConnectPeer, { addr }, as("alice"));
  await assert.rejects(
    alice.unary(methods.ConnectPeer, { addr }, as("alice")),
    /already connected to peer: /,
  );
  assert.equal((await peers.next()).type, "PEER_ONLINE");

  const node_pubkey = Buffer.from(pubkey, "hex");
  const request = { node_pubkey, local_funding_amount: 1_000_000, push_sat: 200_000 };
  const opening = follow(alice.serverStream(methods.OpenChannel, request, as("alice")));
  const pending = await opening.next();
  assert.ok(pending.chan_pending !== undefined);
  const funding = await transactions.next();
  assert.equal(funding.num_confirmations, 0);
  assert.equal(funding.label, "");
  network.mine();
  const opened = await opening.next();
  assert.deepEqual(opened.chan_open?.channel_point?.funding_txid_bytes, pending.chan_pending?.txid);
  assert.equal((await transactions.next()).label, "0:openchannel");
  assert.equal((await blocks.next()).height, network.height);
  assert.deepEqual(
    (await channels.take(3)).map(({ type }) => type),
    ["PENDING_OPEN_CHANNEL", "OPEN_CHANNEL", "ACTIVE_CHANNEL"],
  );

  const channel_point = opened.chan_open?.channel_point ?? {};
  const closing = follow(
    alice.serverStream(
      methods.CloseChannel,
      { channel_point: channel_point as object },
      as("alice"),
    ),
  );
  assert.ok((await closing.next()).close_pending !== undefined);
  assert.equal((await channels.next()).type, "INACTIVE_CHANNEL");
  network.mine();
  assert.equal((await channels.next()).closed_channel?.close_type, "COOPERATIVE_CLOSE");
  const { waiting_close_channels } = await alice.unary(methods.PendingChannels, {}, as("alice"));
  assert.equal(waiting_close_channels[0]?.blocks_til_close_confirmed, 2);
  network.mine(2);
  const closed = await closing.next();
  assert.equal(closed.chan_close?.success, true);
  assert.equal(closed.chan_close?.local_close_output?.is_local, true);
  assert.equal((await channels.next()).type, "FULLY_RESOLVED_CHANNEL");
  ended.abort();
});
