import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { createScaledClock, createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { LinkRegistry } from "@leaderlab/cluster-faults/links";
import { posixOnly } from "@leaderlab/files/testing";
import type { CallableNode } from "@leaderlab/lnd-sim";
import { createRecordingTimeControl } from "../../cluster/recorded-time-control.ts";
import { watchPayments } from "../../lightning/watch-payments.ts";
import { createTimeline } from "../../timeline/timeline.ts";
import { PendingWork } from "./pending-work.ts";
import { ProgramLinks } from "./program-links.ts";
import { SocketsRuntime, type SocketsRuntimeOptions } from "./sockets-runtime.ts";
import { SocketsTime, type SocketsTimeOptions } from "./sockets-time.ts";

const folder = mkdtempSync(join(tmpdir(), "leaderlab-runtime-"));
after(() => rmSync(folder, { recursive: true }));
const random = createSeededRandom(1);

function controlled(options: Partial<SocketsTimeOptions> = {}) {
  const clock = createScaledClock(createVirtualClock());
  const work = new PendingWork();
  const time = new SocketsTime({
    clock,
    work,
    traffic: () => 0,
    hasExternalEtcd: false,
    ...options,
  });
  return { clock, work, time };
}

test("time resumes at its last speed, and runs at least like the machine's when the cluster ends", () => {
  const { time } = controlled();
  const steps: readonly (readonly [() => void, string])[] = [
    [() => time.pause(), "paused 0"],
    [() => time.resume(), "real 1"],
    [() => time.setSpeed(5), "scaled 5"],
    [() => time.pause(), "paused 0"],
    [() => time.resume(), "scaled 5"],
    [() => time.setSpeed(0.5), "scaled 0.5"],
    [() => time.prepareShutdown(), "real 1"],
    [() => time.pause(), "real 1"],
  ];
  for (const [act, expected] of steps) {
    act();
    assert.equal(`${time.mode} ${time.speed}`, expected, String(act));
  }
});

test("time is moved only while it is paused, by one caller, with the lab's own etcd and a scaled clock", async () => {
  const { time, clock } = controlled();
  await assert.rejects(time.advance(1), /time is running: pause it first/);
  time.pause();
  for (const ms of [-1, Number.NaN, Number.POSITIVE_INFINITY])
    await assert.rejects(time.advance(ms), RangeError);
  await time.advance(0);
  const moving = time.advance(10);
  assert.throws(() => time.resume(), /already being advanced/);
  await assert.rejects(time.step(), /already being advanced/);
  await moving;
  const interrupted = time.advance(10);
  time.prepareShutdown();
  await interrupted;
  assert.equal(clock.now(), 10);
  assert.throws(() => controlled({ hasExternalEtcd: true }).time.pause(), /with an external etcd/);
  const plain = controlled({ clock: createVirtualClock() }).time;
  assert.throws(() => plain.pause(), /createScaledClock/);
  assert.equal(plain.mode, "real");
});

test("time moves only when traffic has ceased and pending work is done, and endless traffic does not block it", async () => {
  let [looks, busyLooks] = [0, 20];
  const { time, clock, work } = controlled({ traffic: () => Math.min(looks++, busyLooks) });
  time.pause();
  const order: string[] = [];
  const elsewhere = createVirtualClock();
  void work.track(elsewhere.sleep(30)).then(() => order.push("work"));
  clock.setTimer(1, () => order.push(looks > busyLooks + 8 ? "timer" : "early timer"));
  const stepping = time.step();
  for (let ms = 0; ms < 60; ms++) await elsewhere.advance(0.5);
  await stepping;
  assert.deepEqual(order, ["work", "timer"]);
  busyLooks = Number.POSITIVE_INFINITY;
  await time.step();
  assert.equal(clock.now(), 1);
});

test("a step goes to the next event or two minutes ahead, and changes of time are recorded once", async () => {
  const { clock, time: inner } = controlled();
  const timeline = createTimeline(clock);
  const time = createRecordingTimeControl(inner, clock, timeline);
  for (const _ of [1, 2]) time.pause();
  for (const atMs of [1, 120_001, 120_002, 120_003]) clock.setTimer(atMs, () => {});
  clock.setTimer(2, () => timeline.append({ kind: "invoicesPaused" }));
  await time.step();
  await time.step();
  await inner.step();
  await time.advance(7);
  time.resume();
  assert.deepEqual(
    timeline.events.map((event) =>
      "ms" in event ? `+${event.ms}` : "speed" in event ? `×${event.speed}` : "event",
    ),
    ["×0", "event", "+2", "+120000", "+7", "×1"],
  );
});

function runtimeWith(options: Partial<SocketsRuntimeOptions> = {}): SocketsRuntime {
  return new SocketsRuntime({
    clock: createScaledClock(createVirtualClock()),
    random,
    folder,
    ...options,
  });
}

test(
  "hosts get consecutive ports or free ones, and password files that only their owner can read",
  posixOnly,
  () => {
    const own = join(folder, "new", "lab");
    const fixed = runtimeWith({ folder: own, rpcPort: 10_009, restPort: 8080 });
    const plan = { unlockPassword: "secret" };
    const listen = { host: "0.0.0.0", rpcPort: 1, restPort: 2 };
    const hosts = [
      fixed.createHost("a", 2, plan),
      runtimeWith().createHost("b", 2, plan),
      fixed.createHost("c", 3, { ...plan, listen }),
    ];
    assert.deepEqual(
      hosts.map(({ rpcAddress, restAddress }) => `${rpcAddress} ${restAddress}`),
      ["127.0.0.1:10011 127.0.0.1:8082", "127.0.0.1:0 127.0.0.1:0", "0.0.0.0:1 0.0.0.0:2"],
    );
    const file = hosts[0]?.passwordFile ?? "";
    assert.equal(readFileSync(file, "utf8"), "secret\n");
    assert.deepEqual([statSync(own).mode & 0o777, statSync(file).mode & 0o777], [0o700, 0o600]);
  },
);

test("a node has a link to its etcd unless a certificate's name forbids it, and only plain text can be read", () => {
  const etcd = (host: string, ...more: readonly string[]) => [
    "--db.backend=etcd",
    `--db.etcd.host=${host}`,
    ...more,
  ];
  const plain = "--db.etcd.disabletls";
  const cases = [
    [etcd("etcd.example:2379", plain), /^readable$/],
    [etcd("etcd.example:2379", "--db.etcd.insecure_skip_verify"), /uses TLS/],
    [etcd("localhost:2379"), /uses TLS/],
    [etcd("etcd.example:2379"), /unknown link a:etcd/],
    [etcd("a.example:1,b.example:2", plain), /unknown link a:etcd/],
    [["--db.etcd.host=localhost:2379", plain], /unknown link a:etcd/],
  ] as const;
  for (const [flags, expected] of cases) {
    const runtime = runtimeWith();
    const host = runtime.createHost("a", 0, { unlockPassword: "secret" });
    // Only the flags are read: no node starts, so nothing connects.
    host.readConfig([
      `--lnddir=${host.folder}`,
      "--bitcoin.regtest",
      "--bitcoin.node=nochainbackend",
      ...flags,
    ]);
    const outcomeOf = (from: string, to: string) => {
      try {
        runtime.addToxic({ link: { from, to }, direction: "both", toxic: { readsContent: true } });
        return "readable";
      } catch (error) {
        return (error as Error).message;
      }
    };
    assert.match(outcomeOf("a", "etcd"), expected, flags.join(" "));
    assert.match(outcomeOf("client", "a"), /uses TLS/);
  }
});

test("paused time passes while work is finished, also beside an advance, and then stands still", async () => {
  const runtime = runtimeWith();
  const { clock, time } = runtime;
  time.pause();
  await Promise.all([time.advance(1), runtime.finish(clock.sleep(20))]);
  await Promise.all([runtime.finish(clock.sleep(20)), time.advance(1)]);
  assert.equal(time.mode, "paused");
  assert.ok(clock.now() >= 40 && clock.now() <= 52, `${clock.now()} ms passed`);
});

test("a program's link needs a usable name that is free, and 100 programs can have one", async () => {
  const registry = new LinkRegistry();
  const links = new ProgramLinks({ clock: createVirtualClock(), random, registry });
  for (const name of ["*", "a b", ""])
    await assert.rejects(links.open(name, []), /is not a valid program name/);
  const first = await links.open("app", []);
  await assert.rejects(links.open("app", []), /there is a link app:etcd already/);
  await first.close();
  await links.open("app", []);
  await first.close();
  for (let count = 1; count < 100; count++) await links.open(`app-${count}`, []);
  await assert.rejects(
    links.open("more", []),
    /100 programs already have a link; remove one first/,
  );
  assert.equal(registry.names.length, 100);
});

test("a peer's payment is recorded from its first attempt in flight to its end, if it was wanted", async () => {
  const inFlight = (payment_hash: string, to: string, status = "IN_FLIGHT") => ({
    payment_hash,
    status: "IN_FLIGHT",
    value_sat: "5",
    htlcs: [{ status, route: { hops: [{ pub_key: "hop" }, { pub_key: to }] } }],
  });
  const ended = (payment_hash: string, status: string) => ({ payment_hash, status, htlcs: [] });
  const changes = [
    ...[
      inFlight("a", "other", "FAILED"),
      inFlight("a", "key"),
      inFlight("a", "key"),
      inFlight("b", "other"),
    ],
    ...[
      inFlight("unwanted", "key"),
      ended("unwanted", "SUCCEEDED"),
      ended("a", "SUCCEEDED"),
      ended("b", "FAILED"),
    ],
  ];
  let isClosed = false;
  const client = {
    unary: async () => ({ identity_pubkey: "key" }),
    serverStream: () => changes,
    close: () => {
      isClosed = true;
    },
  };
  const timeline = createTimeline(createVirtualClock());
  const peer = { name: "bob", connect: () => client } as unknown as CallableNode;
  await watchPayments(timeline, [peer], () => timeline.events.length < 2);
  assert.deepEqual(
    timeline.events.map((event) => Object.values(event).slice(0, -3).join(" ")),
    [
      "paymentSent a bob bob 5",
      "paymentSent b bob lnd 5",
      "paymentEnded a true",
      "paymentEnded b false",
    ],
  );
  assert.equal(isClosed, true);
});
