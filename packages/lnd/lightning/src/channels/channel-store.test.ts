import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { Channel } from "@leaderlab/ledger";
import { createMemoryStore } from "@leaderlab/lnd-node";
import { ChannelPersister } from "./channel-persister.ts";
import { type ChannelStore, createChannelStore } from "./channel-store.ts";
import { getChannelPoint } from "./describe-channel.ts";

const [own, peer] = ["02aa", "03bb"] as const;

function openChannel(index: number): Channel {
  const channel = new Channel({
    point: { txid: "cd".repeat(32), index },
    capacity: 1_000_000n,
    funder: own,
    fundee: peer,
    pushed: 0n,
    isPrivate: false,
    memo: "",
    pendingId: "ef".repeat(32),
    confirmations: 1,
  });
  channel.edit().status = "open";
  return channel;
}

const pay = (channel: Channel) =>
  channel.addHtlc({ from: own, amountMsat: 1000n, hash: "00", expiry: 1, origin: undefined });

test("a store has the newest state of each open channel", async () => {
  const store = createChannelStore(createMemoryStore(), own);
  assert.deepEqual(await store.read(), new Map());
  const [first, second] = [openChannel(0), openChannel(1)];
  const old = openChannel(0);
  pay(first);
  await store.save([first, second]);
  await store.save([old]);
  assert.deepEqual(
    await store.read(),
    new Map([
      [getChannelPoint(first), 1],
      [getChannelPoint(second), 0],
    ]),
  );
  first.edit().status = "closed";
  await store.save([first]);
  assert.deepEqual([...(await store.read()).keys()], [getChannelPoint(second)]);
});

test("changes during a write are written together after it, and those that failed with the next one", async () => {
  const saves: string[][] = [];
  const writes: { readonly resolve: () => void; readonly reject: (error: Error) => void }[] = [];
  const saved: number[] = [];
  const store: Pick<ChannelStore, "save"> = {
    save(channels) {
      saves.push(channels.map(getChannelPoint));
      return new Promise((resolve, reject) => writes.push({ resolve, reject }));
    },
  };
  const { signal } = new AbortController();
  const persister = new ChannelPersister({
    store,
    signal,
    onSaved: (_channel, updates) => saved.push(updates),
  });
  const channels = [0, 1, 2].map(openChannel);
  for (const channel of channels) persister.markChanged(channel);
  pay(channels[0] as Channel);
  writes[0]?.resolve();
  await turn();
  const names = channels.map(getChannelPoint);
  assert.deepEqual(saves, [[names[0]], [names[1], names[2]]]);
  assert.deepEqual(saved, [0], "the state that was written, not the one since");
  writes[1]?.reject(new Error("away"));
  await turn();
  assert.equal(saves.length, 2);
  persister.markChanged(channels[0] as Channel);
  assert.deepEqual(saves[2]?.toSorted(), names);
});

/** Waits for pending promises to settle. */
const turn = () => new Promise((resolve) => setImmediate(resolve));

test("with a batch clock, an HTLC is written only if it stays pending", async () => {
  const [batchClock, channel] = [createVirtualClock(), openChannel(0)];
  const saved: number[] = [];
  const persister = new ChannelPersister({
    store: createChannelStore(createMemoryStore(), own),
    signal: new AbortController().signal,
    onSaved: (_channel, updates) => saved.push(updates),
    batchClock,
  });
  const htlc = pay(channel);
  persister.markChanged(channel);
  channel.removeHtlc(htlc, true);
  persister.markChanged(channel);
  await batchClock.advance(1);
  assert.deepEqual(saved, [2]);
  pay(channel);
  persister.markChanged(channel);
  await batchClock.advance(10);
  assert.deepEqual(saved, [2, 3]);
});
