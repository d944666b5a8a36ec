/** Between pause and resume, a node changes nothing and sends nothing, wherever the pause hits it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { createSeededRandom, type Random } from "@leaderlab/clock";
import {
  awaitCondition,
  type Cluster,
  type ClusterNode,
  startCluster,
} from "@leaderlab/cluster-core";
import { type LabOptions, startLab } from "@leaderlab/lab-core";
import { methods, NodeClient, type TestInvoice } from "../harness/node-client.ts";

const isThorough = Boolean(process.env["LEADERLAB_THOROUGH"]);
const rounds = isThorough ? 12 : 4;
const peerNames = ["alice", "bob"];
/** Long enough that no pause ends in a failover. */
const ttl = 600;

type Setup = { readonly cluster: Cluster } & AsyncDisposable;

const onSockets = (options: LabOptions) => async () =>
  (await startLab({
    clock: "virtual",
    peers: peerNames,
    channels: peerNames.map((name) => `lnd:${name}=2000000,1000000`),
    ...options,
  })) as unknown as Setup;

const inMemory = (db: "etcd" | "postgres") => async (): Promise<Setup> => {
  const options = { seed: 1, nodes: 1, chain: true, db, ttl };
  const cluster = await startCluster({ runtime: "memory", ...options });
  Object.assign(cluster.lightning, { activity: new Map() });
  const node = cluster.node("lnd-1");
  const openChannels = async () => {
    await awaitCondition(cluster, () => node.state === "SERVER_ACTIVE", cluster.peers.signal);
    const own = new NodeClient(node, cluster.clock);
    for (const name of peerNames) {
      const peer = new NodeClient(await cluster.peers.start(name), cluster.clock);
      await cluster.counterparty.fund("lnd", 100_000_000);
      await own.connectTo(peer);
      await own.openChannel(peer);
      await cluster.counterparty.mine(6);
    }
  };
  await cluster.finish(openChannels());
  return { cluster, [Symbol.asyncDispose]: () => cluster.stop() };
};

const setups = {
  "on sockets, one node": onSockets({}),
  "on sockets, a stored cluster with lag": onSockets({ nodes: 2, ttl, proxy: false, lag: 1 }),
  "on sockets, etcd": onSockets({ nodes: 2, ttl, proxy: false, db: "etcd" }),
  ...(isThorough && {
    "on sockets, Postgres": onSockets({ nodes: 2, ttl, proxy: false, db: "postgres" }),
  }),
  "in memory, etcd": inMemory("etcd"),
  "in memory, Postgres": inMemory("postgres"),
};

type Clients = readonly [own: NodeClient, alice: NodeClient, bob: NodeClient];

/** Prepares operations that involve the node. Each resolves when it has succeeded. */
async function prepareOperations(cluster: Cluster, [own, alice, bob]: Clients) {
  const pay = async (payer: NodeClient, invoice: TestInvoice) =>
    assert.equal(await payer.pay(invoice, ttl), "SUCCEEDED");
  const operations: (() => unknown)[] = [
    () => own.addInvoice(),
    () => own.newAddress(),
    () => cluster.lightning.ledger?.mine(1),
  ];
  for (const [payer, payee] of [
    [own, alice],
    [alice, own],
    [alice, bob],
  ] as const) {
    const [plain, held] = [await payee.addInvoice(), await payee.addInvoice({ hold: true })];
    const paid = pay(payer, held);
    while ((await payee.lookup(held)) !== "ACCEPTED") await cluster.clock.sleep(5);
    operations.push(
      () => pay(payer, plain),
      () => Promise.all([payee.settle(held), paid]),
    );
  }
  // This one expires during the pause.
  const { hash } = await own.addInvoice({ expiry: 5 });
  own.subscribe(methods.SubscribeSingleInvoice, { r_hash: hash });
  return operations;
}

/** Returns everything through which the node could be seen to act. */
function observe(cluster: Cluster, own: NodeClient, identity: string) {
  const { lightning, timeline } = cluster;
  // It mirrors each committed write of an invoice or a payment.
  const activity = lightning.activity?.get(identity);
  return {
    replies: own.received,
    events: timeline.events.filter((event) => "node" in event && event.node === own.node.name)
      .length,
    endedPayments: timeline.events.filter(({ kind }) => kind === "paymentEnded").length,
    records: [activity?.invoices.list(), activity?.payments.list()],
    channels: lightning.ledger?.channelsOf(identity).map((channel) => ({
      storedUpdates: channel.saved.get(identity),
      offeredHtlcs: channel.htlcs.filter(({ from }) => from === identity).length,
    })),
  };
}

async function playRound(cluster: Cluster, clients: Clients, identity: string, random: Random) {
  const [own] = clients;
  const draw = (count: number) => Math.floor(random.nextFloat() * count);
  const operations = await cluster.finish(prepareOperations(cluster, clients));
  const started: unknown[] = [];
  const startOne = () => {
    const [operation] = operations.splice(draw(operations.length), 1);
    const result = Promise.resolve(operation?.());
    // An unhandled rejection would hide the failed assertion that caused it.
    result.catch(() => {});
    started.push(result);
  };
  for (let count = 1 + draw(5); count > 0; count--) {
    startOne();
    if (cluster.time.mode === "virtual") await cluster.advance(draw(8));
    else for (let turns = draw(8); turns > 0; turns--) await setImmediate();
  }
  await own.node.pause();
  // What the node had already sent still arrives.
  await cluster.advance(10);
  const before = observe(cluster, own, identity);
  while (operations.length > 0) startOne();
  await cluster.advance("8s");
  assert.deepEqual(observe(cluster, own, identity), before);
  await own.node.resume();
  await cluster.finish(Promise.all(started));
  await cluster.advance("1s");
  assert.notDeepEqual(observe(cluster, own, identity).records, before.records);
}

for (const [title, start] of Object.entries(setups)) {
  test(`a paused node does nothing, and catches up when it resumes (${title})`, async (t) => {
    await using setup = await start();
    const { cluster } = setup;
    const nodes = [cluster.nodes[0] as ClusterNode, ...cluster.peers.nodes];
    const clients = nodes.map((node) => new NodeClient(node, cluster.clock)) as unknown as Clients;
    for (const client of clients) t.after(() => client.close());
    const [own] = clients;
    const { identity_pubkey } = await cluster.finish(own.call(methods.GetInfo, {}));
    own.subscribe(methods.SubscribeInvoices, {});
    own.subscribe(methods.SubscribeHtlcEvents, {});
    own.subscribe(methods.TrackPayments, {});
    const random = createSeededRandom(1);
    for (let round = 0; round < rounds; round++) {
      await playRound(cluster, clients, identity_pubkey, random);
    }
  });
}
