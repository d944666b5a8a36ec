import assert from "node:assert/strict";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import * as fc from "fast-check";
import { LedgerError } from "./chain/ledger-error.ts";
import { Channel } from "./channels/channel.ts";
import type { ArrivedHtlc } from "./htlcs/htlc-progress.ts";
import { Ledger } from "./ledger.ts";
import { readAllFields } from "./testing/inspect-fields.ts";
import { namedScript, TestNetwork } from "./testing/test-network.ts";

const names = ["alice", "bob", "carol", "dave"];

/** Fields that are rightly the same in every ledger whose nodes are offline. */
const statelessFields = [
  "chain.#faucetScripts",
  "#faucet.#key",
  "#faucet.script",
  "#processes.#online",
  "#processes.all",
  "payments.splits.#watchers",
  "peers.#connected",
  "peers.#redialed",
  // The lab sets it on each start, from its manifest.
  "peers.ignoresPorts",
  "commitmentFormats",
  "psbt",
];

/** Saves a ledger's changes as a store would, in key order and not in insertion order. */
class Disk {
  readonly #records = new Map<string, string>();

  save(ledger: Ledger): number {
    const changes = ledger.takeChanges();
    for (const [key, text] of changes) {
      if (text === undefined) this.#records.delete(key);
      else this.#records.set(key, text);
    }
    return changes.length;
  }

  load(network: TestNetwork): Ledger {
    const records = [...this.#records].sort(([a], [b]) => (a < b ? -1 : 1));
    return new Ledger(() => network.nowMs, records);
  }
}

function send({ ledger }: TestNetwork, id: string, from = "alice", to = "carol"): ArrivedHtlc {
  const finalExpiry = ledger.chain.tip.height + 400;
  const order = { from, to, amountMsat: 20_000_000n, feeLimitMsat: 10_000n };
  const route = ledger.findRoute({ ...order, finalExpiry });
  assert.ok(typeof route !== "string", `${route}`);
  const progress = ledger.payments.send({ id, from, hash: id.repeat(64), route });
  assert.ok(progress.status === "arrived");
  return progress;
}

/** Steps that leave something in every part of the ledger. Add one when you add state. */
const story: readonly ((network: TestNetwork) => unknown)[] = [
  (network) => network.open("alice", "bob", { pushed: 300_000n }),
  (network) => network.open("bob", "carol"),
  (network) => network.open("carol", "dave", { pushed: 300_000n }),
  (network) => network.open("dave", "alice", { pushed: 400_000n, isPrivate: true }),
  (network) => network.open("dave", "bob", { confirmations: 0 }),
  ({ ledger }) => ledger.mine(6),
  ({ ledger }) => closeChannel(ledger, 3, false),
  ({ ledger }) => ledger.mine(6),
  ({ ledger }) => ledger.mine(1),
  ({ ledger }) => ledger.miner.reorg(1, "reconfirm"),
  (network) => network.ledger.payments.settle(send(network, "1"), "ab".repeat(32)),
  (network) => network.ledger.payments.fail(send(network, "2"), "MPP_TIMEOUT"),
  (network) => send(network, "3"),
  (network) => send(network, "a"),
  ({ ledger: { payments } }) => {
    const forward =
      payments.splits.listForwarded("bob").at(-1) ?? assert.fail("bob has forwarded nothing");
    payments.splits.split(forward);
    payments.fail(forward, "TEMPORARY_CHANNEL_FAILURE");
  },
  (network) => send(network, "4", "bob", "dave"),
  ({ ledger }) => closeChannel(ledger, 2, true),
  ({ ledger }) => ledger.chain.bitcoindRecords.set("wallet test", { loadsOnStartup: true }),
  ({ ledger }) => ledger.abandonChannel(ledger.channels[4] as Channel, "bob"),
  (network) => network.setPolicy(network.ledger.channels[0] as Channel, "bob", { feeRate: 7n }),
  ({ ledger }) => ledger.noteSaved("alice", ledger.channels[0] as Channel, 3),
  ({ ledger }) => ledger.fees.setRate(25),
  ({ ledger }) => {
    const payment = { from: "bob", to: "dave", hash: "5", amountMsat: 1n, request: "" };
    ledger.payments.stuck.set("bob 5", { ...payment, state: "waiting" });
  },
  ({ ledger }) => ledger.released.kept.set("dave 6", { to: "dave", hash: "6", outcome: "part" }),
  ({ ledger }) => ledger.mine(3, namedScript("miner")),
  ({ ledger }) => ledger.watchScript("alice", namedScript("cold")),
  ({ ledger }) => ledger.walletRecords.set("alice unmined", new Set(["ab"])),
  ({ ledger }) => ledger.accounts.add("alice", "shop", "taproot"),
  ({ ledger }) => ledger.disconnect("dave", "alice"),
  (network) => network.open("alice", "carol"),
  ({ ledger, nowMs }) => {
    const { txid } = ledger.deposit(namedScript("alice"), 50_000n);
    ledger.setLabel("alice", txid, "$rent");
    ledger.leases.set({ outpoint: { txid, index: 0 }, id: "01", untilMs: nowMs + 1000 });
  },
];

function closeChannel(ledger: Ledger, index: number, isForced: boolean): void {
  const channel = ledger.channels[index] as Channel;
  ledger.closeChannel({ channel, by: channel.terms.fundee, isForced, satPerVbyte: 1n });
}

/** Plays the story, saving after each step, and then takes every node offline. */
function playStory(): { network: TestNetwork; disk: Disk } {
  const [network, disk] = [new TestNetwork(...names), new Disk()];
  for (const step of story) {
    step(network);
    disk.save(network.ledger);
  }
  for (const name of names) network.leave(name);
  return { network, disk };
}

/** Lists the fields of a ledger and of the objects that it consists of, by path. */
function listFields(ledger: Ledger): ReadonlyMap<string, unknown> {
  const fields = new Map<string, unknown>();
  const owners = new Set<object>([ledger]);
  const paths = new Map<object, string>([[ledger, ""]]);
  for (const owner of owners) {
    for (const [name, value] of Object.entries(readAllFields(owner))) {
      const isWiring = typeof value === "function" || ["#deps", "#records"].includes(name);
      if (isWiring || value instanceof WeakMap || value instanceof WeakSet) continue;
      if (!isComponent(value)) fields.set(`${paths.get(owner)}${name}`, toComparable(value));
      else if (!owners.has(value)) {
        owners.add(value);
        paths.set(value, `${paths.get(owner)}${name}.`);
      }
    }
  }
  return fields;
}

function isComponent(value: unknown): value is object {
  const isObject = typeof value === "object" && value !== null;
  return isObject && !(Symbol.iterator in value) && value.constructor !== Object;
}

/** Converts a value for comparison. An empty collection in an index counts as a missing one. */
function toComparable(value: unknown): unknown {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return value;
  if (Array.isArray(value)) return value.map(toComparable);
  if (value instanceof Set) return new Set([...value].map(toComparable));
  const fields = isComponent(value) ? readAllFields(value) : value;
  const entries = (fields instanceof Map ? [...fields] : Object.entries(fields))
    .filter(([, field]) => field !== undefined && typeof field !== "function" && field?.size !== 0)
    .map(([key, field]) => [key, toComparable(field)]);
  return Object.fromEntries(entries);
}

test("the story changes every field of a ledger, so that the next test misses none", () => {
  const [played, fresh] = [playStory().network, new TestNetwork()].map(({ ledger }) =>
    listFields(ledger),
  );
  const unchanged = [...(played ?? [])].filter(([path, value]) =>
    isDeepStrictEqual(value, fresh?.get(path)),
  );
  assert.deepEqual(unchanged.map(([path]) => path).sort(), statelessFields.toSorted());
});

test("a restored ledger equals the original in every field, including the private ones", () => {
  const { network, disk } = playStory();
  const restored = listFields(disk.load(network));
  for (const [path, value] of listFields(network.ledger)) {
    assert.deepEqual({ [path]: restored.get(path) }, { [path]: value });
  }
});

test("a restored ledger goes on as the original would, and saves only what changes", () => {
  const { network, disk } = playStory();
  const restored = disk.load(network);
  assert.equal(disk.save(restored), 0);
  for (const ledger of [network.ledger, restored]) {
    for (const node of ledger.nodes)
      ledger.join({
        ...node,
        stored: new Map(
          ledger.channels.map(({ terms: { point }, updates }) => [
            `${point.txid}:${point.index}`,
            updates,
          ]),
        ),
      });
    const channel = ledger.channels[1] as Channel;
    const htlcIndex = channel.htlcs[0]?.index ?? assert.fail();
    ledger.payments.settle({ channelId: channel.id, htlcIndex }, "cd".repeat(32));
    assert.equal(channel.balanceOf("carol"), 40_000_000n);
    assert.deepEqual(ledger.channels[0]?.htlcs, []);
    assert.ok(ledger.channels[2]?.htlcs.length && ledger.sweeper.list("dave").length);
    ledger.mine(650);
    assert.deepEqual(ledger.channels[2]?.closing?.unresolved, new Set());
  }
  assert.equal(restored.chain.tip.hash, network.ledger.chain.tip.hash);
  disk.save(restored);
  assert.equal(restored.mine(1).length, 1);
  assert.equal(disk.save(restored), 1);
  assert.deepEqual(
    disk.load(network).chain.coinsOf(namedScript("carol")),
    restored.chain.coinsOf(namedScript("carol")),
  );
});

test("a channel that an earlier release saved gets defaults for newer fields", () => {
  const { terms, fundeeMsat, nextIndex } = new TestNetwork().open("alice", "bob").save();
  assert.deepEqual(Channel.restore({ terms, fundeeMsat, nextIndex }).htlcs, []);
});

test("a save visits only the channels and attempts that changed", (t) => {
  const [network, disk] = [new TestNetwork(...names), new Disk()];
  for (const name of ["bob", "carol", "dave"]) network.open("alice", name);
  network.ledger.mine(6);
  for (const id of "12345") send(network, id, "alice", "bob");
  disk.save(network.ledger);
  const saveChannel = t.mock.method(Channel.prototype, "save");
  assert.deepEqual([disk.save(network.ledger), saveChannel.mock.callCount()], [0, 0]);
  send(network, "6", "alice", "carol");
  const tables = network.ledger.takeChanges().map(([key]) => key.split("/")[0]);
  assert.deepEqual(tables, ["channels", "attempts", "attemptProgress"]);
  assert.equal(saveChannel.mock.callCount(), 1);
});

/** What a random operation acts on. */
interface Target {
  readonly network: TestNetwork;
  readonly ledger: Ledger;
  readonly channel: Channel;
  readonly side: string;
  readonly number: number;
}

function decide({ ledger: { payments }, channel, number }: Target, isSettled: boolean): void {
  const htlc = channel.htlcs[number % channel.htlcs.length];
  if (htlc === undefined) return;
  const key = { node: channel.peerOf(htlc.from), channelId: channel.id, htlcIndex: htlc.index };
  if (isSettled) payments.settle(key, "ab".repeat(32));
  else payments.fail(key, "MPP_TIMEOUT");
}

function close({ ledger, channel, side }: Target, isForced: boolean): void {
  if (channel.status !== "closed")
    ledger.closeChannel({ channel, by: side, isForced, satPerVbyte: 1n });
}

function pay({ ledger, side, number }: Target): void {
  const order = { from: side, to: names[number % names.length] ?? "", feeLimitMsat: 10_000n };
  const finalExpiry = ledger.chain.tip.height + 20;
  const route = ledger.findRoute({ ...order, amountMsat: 20_000_000n, finalExpiry });
  const hash = number.toString(16).padStart(64, "0");
  if (typeof route !== "string") ledger.payments.send({ id: hash, from: side, hash, route });
}

const operations: Readonly<Record<string, (target: Target) => unknown>> = {
  pay,
  payThree: (target) => [0, 1, 2].map((more) => pay({ ...target, number: target.number + more })),
  settle: (target) => decide(target, true),
  fail: (target) => decide(target, false),
  split({ ledger: { payments }, side }) {
    const [forward] = payments.splits.listForwarded(side);
    if (forward !== undefined) payments.splits.split(forward);
  },
  open: ({ network, channel, side, number }) =>
    network.open(side, channel.peerOf(side), { confirmations: number % 3 }),
  close: (target) => close(target, false),
  forceClose: (target) => close(target, true),
  abandon: ({ ledger, channel, side }) => ledger.abandonChannel(channel, side),
  restore: ({ ledger, channel, side }) => ledger.restoreChannel(channel, side),
  stall: ({ ledger, channel, side }) => ledger.stallClose(channel, side),
  setPolicy: ({ network, channel, side, number }) =>
    channel.policies.has(side) && network.setPolicy(channel, side, { feeRate: BigInt(number) }),
  noteSaved: ({ ledger, channel, side }) => ledger.noteSaved(side, channel, channel.updates),
  mineOne: ({ ledger }) => ledger.mine(1),
  mine: ({ ledger, number }) => ledger.mine(1 + (number % 25)),
  deposit: ({ ledger, side }) => ledger.deposit(namedScript(side), 50_000n),
  reorg: ({ ledger, number }) =>
    ledger.miner.reorg(1 + (number % 3), number % 2 ? "drop" : "unconfirm"),
  watch: ({ ledger, side, number }) => ledger.watchScript(side, namedScript(`${number}`)),
  leave: ({ network, side }) => network.leave(side),
  join: ({ network, side }) => network.join(side),
  joinWithoutData: ({ network, side }) => network.join(side, { stored: new Map() }),
};

/** Returns the state that is changed in place. A restored link is always inactive. */
function readMutableState(ledger: Ledger): unknown {
  const channels = ledger.channels.map((channel) => {
    const { closing } = channel;
    const peerView = closing?.peerView === "active" ? "inactive" : closing?.peerView;
    return { ...channel.save(), closing: closing && { ...closing, peerView } };
  });
  const nodes = names.map((name) => [
    ledger.sweeper.list(name),
    ledger.watchedBy(name),
    new Set(ledger.payments.heldAt(name)),
    new Set(ledger.payments.splits.listForwarded(name)),
  ]);
  return toComparable([channels, nodes, ledger.chain.mempool]);
}

test("a ledger that is restored after any random operation equals the running one", async () => {
  const step = fc.tuple(fc.constantFrom(...Object.keys(operations)), fc.nat(20), fc.nat(999));
  const property = fc.property(
    fc.array(step, { minLength: 30 }),
    fc.boolean(),
    (steps, isEager) => {
      const [network, disk] = [new TestNetwork(...names), new Disk()];
      const { ledger } = network;
      for (const play of story.slice(0, 6)) play(network);
      // Saves in the middle of an operation must not hide the rest of its changes.
      if (isEager) ledger.onEvent = () => disk.save(ledger);
      for (const [name, position, number] of steps) {
        const channel = ledger.channels[position % ledger.channels.length] as Channel;
        const side = number % 2 === 0 ? channel.terms.funder : channel.terms.fundee;
        try {
          operations[name]?.({ network, ledger, channel, side, number: number >> 1 });
        } catch (error) {
          if (!(error instanceof LedgerError)) throw error;
        }
        disk.save(ledger);
        assert.deepEqual(readMutableState(disk.load(network)), readMutableState(ledger), name);
      }
    },
  );
  await fc.assert(property, { numRuns: 10 });
});
