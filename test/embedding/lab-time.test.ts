import assert from "node:assert/strict";
import { test } from "node:test";
import { settle } from "@leaderlab/clock";
import { type Lab, type LabOptions, startLab } from "@leaderlab/lab-core";
import { startHurriedLab } from "../harness/hurried-lab.ts";
import { addInvoice, callRest } from "../harness/lab-app.ts";

const dayMs = 86_400_000;

/** Collects the events that follow, apart from those of the clock. */
function recordEvents({ timeline }: Lab) {
  const afterSeq = timeline.events.at(-1)?.seq ?? 0;
  return () =>
    timeline.events.filter(({ seq, kind }) => seq > afterSeq && !/^(time|stood)/.test(kind));
}

test("on the default clock, a leader that was killed or stopped comes back as a standby", async () => {
  await using lab = await startLab({ nodes: 2 });
  for (const action of ["kill", "stop"] as const) {
    const node = lab.node("lnd");
    await node[action]();
    assert.notEqual(await lab.waitForLeader(), node);
    await node.start();
    assert.equal((await callRest(node, "/v1/state")).state, "WAITING_TO_START");
  }
});

test("a busy process causes no failover, and the proxy refuses no call", async () => {
  await using lab = await startLab({ nodes: 2 });
  const listEvents = recordEvents(lab);
  // Together, the stalls are longer than the TTL and the proxy's timeout.
  for (let stall = 0; stall < 8; stall++) {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 900);
    await settle();
  }
  assert.ok(await addInvoice(lab, 1));
  assert.deepEqual(listEvents(), []);
});

const layouts: readonly LabOptions[] = [{}, { db: "etcd" }, { etcdMembers: 3 }, { ttl: "20s" }];
for (const layout of layouts) {
  test(`a calm cluster skips a day, and then fails over as usual (${JSON.stringify(layout)})`, async () => {
    await using lab = await startLab({ nodes: 2, clock: "virtual", mineEvery: "6h", ...layout });
    // The lab is ready once its leader serves, which can be before the standby has joined the election.
    await lab.advance(1000);
    const listEvents = recordEvents(lab);
    const invoices = [];
    for (const expiry of [86_000, 87_000]) {
      invoices.push((await callRest(lab, "/v1/invoices", { value: 1, expiry })).payment_request);
    }
    await lab.advance(dayMs);
    const events = listEvents();
    assert.deepEqual(
      events.map(({ kind, atMs }) => [kind, Math.round((atMs - Number(events[0]?.atMs)) / 1000)]),
      [0, 1, 2, 3].map((index) => ["blocksMined", index * 21_600]),
    );
    const found = await Promise.all(invoices.map((each) => lab.counterparty.lookupInvoice(each)));
    assert.deepEqual(
      found.map(({ state }) => state),
      ["expired", "open"],
    );

    await lab.node("lnd-1").kill();
    await lab.advance("1s");
    assert.equal(lab.status().leader, null);
    assert.equal((await lab.waitForLeader()).name, "lnd-2");
    assert.deepEqual(
      listEvents().filter(({ kind }) => kind === "violation"),
      [],
    );
  });
}

test("a day skips nothing of a failover or a fault", async () => {
  await using lab = await startLab({ nodes: 3, clock: "virtual" });
  await lab.advance("1h");
  const listEvents = recordEvents(lab);
  await lab.node("lnd-1").kill();
  await lab.advance(dayMs);
  await lab.fault({ kind: "partition", link: "lnd:etcd" }, { forMs: "10s" });
  await lab.advance(dayMs);
  const findMs = (kind: string, node?: string) =>
    Number(
      listEvents().find(
        (event) => event.kind === kind && (!node || ("node" in event && event.node === node)),
      )?.atMs,
    );
  assert.ok(findMs("elected", "lnd-2") - findMs("killed") < 4000);
  assert.ok(findMs("elected", "lnd-3") - findMs("faultInjected") < 4000);
  assert.ok(findMs("exited", "lnd-2") - findMs("faultInjected") < 120_000);
});

test("a leader that is killed during an advance is replaced on time", async () => {
  await using lab = await startLab({ nodes: 2, clock: "virtual" });
  // The advance decides whether to skip in one of these turns of the event loop.
  for (let turns = 7; turns <= 11; turns++) {
    await lab.advance("2m");
    const leader = lab.node("lnd");
    const listEvents = recordEvents(lab);
    const advanced = lab.advance("1h");
    for (let turn = 0; turn < turns; turn++) await settle();
    await Promise.all([leader.kill(), advanced]);
    await lab.waitForLeader();
    const findMs = (kind: string) => Number(listEvents().find((each) => each.kind === kind)?.atMs);
    assert.ok(findMs("elected") - findMs("killed") < 4000, `killed after ${turns} turns`);
    await leader.start();
  }
});

test("a peer that is started while it shuts down serves afterwards", async () => {
  await using lab = await startLab();
  const alice = lab.node("alice");
  await Promise.all([alice.stop(), alice.start()]);
  assert.equal(alice.state, "SERVER_ACTIVE");
});

test("a call waits for a concurrent call to remove its obstacle, or else does nothing", async () => {
  await using lab = await startHurriedLab({ nodes: 2, db: "etcd", clock: "virtual" });
  const [leader, etcd] = [lab.node("lnd"), lab.node("etcd")];
  const invoice = await addInvoice(lab, 1);
  const [channel] = lab.status().channels;
  await lab.node("lnd-2").pause();
  await etcd.pause();
  const listEvents = recordEvents(lab);
  await Promise.all([
    assert.rejects(lab.node("lnd-2").stop(), /cannot stop lnd-2: lnd-2 is paused \(resume it\)/),
    ...[
      lab.openChannel("lnd:alice=100000"),
      lab.closeChannel(channel?.channelPoint ?? ""),
      lab.counterparty.fund("lnd", 50_000),
      lab.counterparty.pay(invoice),
    ].map((call) => assert.rejects(call, /etcd is paused \(resume it\)/)),
  ]);
  lab.slowDown();
  assert.deepEqual(listEvents(), []);
  assert.equal(lab.warnings.filter((warning) => /is paused/.test(warning)).length, 5);
  await Promise.all([lab.counterparty.pay(invoice, { wait: true }), etcd.resume()]);
  await leader.pause();
  await Promise.all([leader.stop(), leader.resume()]);
  assert.equal(leader.state, undefined);
});

test("the verdict on missed events needs no database", async () => {
  await using lab = await startLab({ nodes: 2, db: "etcd", clock: "virtual" });
  await lab.node("etcd").kill();
  assert.deepEqual(await lab.counterparty.missedEvents(), []);
});

test("pay with wait keeps its full timeout when your node is the payer", async () => {
  await using lab = await startHurriedLab({ nodes: 2, clock: "virtual" });
  const { invoice } = await lab.counterparty.createInvoice({ satoshis: 5 });
  await lab.node("etcd").stop();
  await lab.node("lnd-1").kill();
  await assert.rejects(lab.counterparty.pay(invoice, { from: "lnd", wait: true }), {
    code: "LAB_UNAVAILABLE",
    isInterrupted: true,
    message: /within 110 s.*etcd is down/,
  });
});

test("a call does not use a node that shuts down, which is killed if it stays paused", async () => {
  await using lab = await startHurriedLab({ nodes: 2, clock: "virtual" });
  await Promise.all([lab.node("lnd").stop(), lab.openChannel("lnd:alice=100000")]);
  const successor = lab.node("lnd");
  assert.deepEqual([successor.name, lab.status().channels.length], ["lnd-2", 2]);
  await Promise.all([successor.stop(), successor.pause()]);
  assert.match(lab.warnings.at(-1) ?? "", /^lnd-2 did not stop, so it was killed: lnd-2 is paused/);
});

test("on a virtual clock, the counterparty lets a node reconnect to its database", async () => {
  await using lab = await startLab({ nodes: 2, db: "etcd", clock: "virtual", ttl: "90s" });
  const invoice = await addInvoice(lab, 1);
  await lab.fault({ kind: "etcdDown" });
  await lab.advance("1s");
  await lab.heal();
  assert.equal((await lab.counterparty.pay(invoice)).status, "settled");
});

test("stopping the lab rejects the calls that wait, and nothing revives it", async () => {
  await using lab = await startLab({ nodes: 2, ttl: "1h" });
  const invoice = await addInvoice(lab, 1);
  await lab.node("lnd").kill();
  const waits = [lab.waitForLeader(), lab.counterparty.pay(invoice, { wait: true })];
  const expectStopped = (call: Promise<unknown>) => assert.rejects(call, /the lab was stopped$/);
  await Promise.all([...waits.map(expectStopped), lab.stop()]);
  const late = [
    lab.node("etcd").start(),
    lab.fault({ kind: "etcdDown" }),
    lab.addPeer("bob"),
    lab.advance(1),
  ];
  await Promise.all(late.map(expectStopped));
  await lab.heal();
});

test("while the clock stands still, a node with its data in three members answers", {
  timeout: 20_000,
}, async () => {
  await using lab = await startLab({ nodes: 2, db: "etcd", etcdMembers: 3, clock: "virtual" });
  const invoice = await addInvoice(lab, 5);
  assert.equal((await lab.counterparty.pay(invoice)).status, "settled");
});

test("advances that overlap add up, and each is recorded with its own length", async () => {
  await using lab = await startLab({ clock: "virtual", mineEvery: "1h" });
  const { height } = lab.status();
  const advances = [lab.advance("90m"), lab.advance("never"), lab.time.advance("40m")];
  const outcomes = await Promise.allSettled(advances);
  assert.deepEqual(
    outcomes.map(({ status }) => status),
    ["fulfilled", "rejected", "fulfilled"],
  );
  assert.equal(lab.status().height, Number(height) + 2);
  assert.deepEqual(
    lab.timeline.events.flatMap((event) => (event.kind === "timeAdvanced" ? [event.ms] : [])),
    [5_400_000, 2_400_000],
  );
});

test("a lab with a mandatory middleware starts, and refuses only the app's calls", async () => {
  const lndFlags = ["--rpcmiddleware.enable", "--rpcmiddleware.addmandatory=guard"];
  await using lab = await startLab({ lndFlags });
  const { invoice } = await lab.counterparty.createInvoice({ payee: "lnd", satoshis: 5 });
  assert.equal((await lab.counterparty.pay(invoice)).status, "settled");
  assert.match(JSON.stringify(await callRest(lab, "/v1/getinfo")), /mandatory middleware 'guard'/);
});
