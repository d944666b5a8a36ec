import assert from "node:assert/strict";
import { test } from "node:test";
import { draw } from "../../testing/draw.ts";
import {
  cut,
  etcdStops,
  invoiceAdded,
  invoiceFails,
  leads,
  type Script,
  waits,
} from "../../testing/timelines.ts";
import { LeaseMonitor, type LeaseSnapshot } from "../lease-monitor.ts";

const node = "lnd-1";
const ttlMs = 3000;

type Reading = readonly [atMs: number, remainingMs: number | null, etcd?: Partial<LeaseSnapshot>];

function observe(...readings: readonly Reading[]): LeaseMonitor {
  const monitor = new LeaseMonitor();
  for (const [atMs, leaseRemainingMs, etcd] of readings) {
    const queue = [{ lease: node, leaseRemainingMs }];
    monitor.observe({ atMs, queue, isEtcdRunning: true, members: [], ...etcd }, ttlMs);
  }
  return monitor;
}

const renewed = observe([500, 2500], [1000, 2000], [1500, 2700], [2000, 2200]);

function drawLive(atMs: number, monitor: LeaseMonitor, ...script: Script) {
  const ready = { kind: "readinessChanged", node, isReady: true } as const;
  const leases = { ttlMs, expiries: new Map() };
  const live = { monitor, speed: 1 };
  return draw([leads(node), waits("lnd-2"), ready, ...script], { atMs, leases, live }).rows;
}

test("a live lease drains, and refills when the lab reports a renewal", () => {
  const fractions = [500, 1400, 1500, 2100].map(
    (atMs) => drawLive(atMs, renewed)[0]?.keys[0]?.lease.fraction,
  );
  assert.deepEqual(
    fractions,
    [2500, 1600, 2700, 2100].map((ms) => ms / ttlMs),
  );
});

test("a keep-alive travels once per renewal, on its own node's link", () => {
  const list = (atMs: number) => drawLive(atMs, renewed).map(({ link }) => link?.packet);
  assert.deepEqual(list(1400), [undefined, undefined]);
  assert.deepEqual(list(1600), [{ sentMs: 1500, state: "answered" }, undefined]);
  assert.deepEqual(list(2600), [undefined, undefined]);
});

test("no keep-alive arrives from a node that is killed, frozen or cut off", () => {
  const faults: Script = [
    { kind: "killed", node },
    { kind: "paused", node },
    cut("lnd-1:etcd"),
    etcdStops,
  ];
  for (const fault of faults)
    assert.equal(drawLive(1600, renewed, 1550, fault)[0]?.link?.packet, undefined);
});

test("jitter, and a lease that etcd itself resets, are not keep-alives", () => {
  const ledBy = (leader: string | null) => ({
    members: ["a", "b"].map((name) => ({ name, leader })),
  });
  const monitors = [
    observe([1500, 2700]),
    observe([1000, 2000], [1500, 1700]),
    observe([1000, null], [1500, 2700]),
    observe([1000, 2000, { isEtcdRunning: false }], [1500, 3000]),
    observe([1000, 2000, ledBy("a")], [1500, 3000, ledBy("b")]),
    observe([500, 2000, ledBy(null)], [1500, 2000, ledBy(null)]),
  ];
  for (const monitor of monitors) assert.equal(drawLive(1600, monitor)[0]?.link?.packet, undefined);
});

test("a lease is not drawn as drained for a time in which the page was not watching", () => {
  const monitor = observe([500, 2500]);
  monitor.interrupt();
  const queue = [{ lease: node, leaseRemainingMs: 2500 }];
  monitor.observe({ atMs: 60_000, queue, isEtcdRunning: true, members: [] }, ttlMs);
  assert.equal(drawLive(30_000, monitor)[0]?.keys[0]?.lease.fraction, 1);
  assert.equal(drawLive(60_100, monitor)[0]?.link?.packet, undefined);
});

test("a request travels only when the lab has made one", () => {
  const find = (atMs: number, ...script: Script) =>
    drawLive(atMs, renewed, ...script)[0]?.request?.packet;
  assert.equal(find(1100), undefined);
  assert.deepEqual(find(1100, 1000, invoiceAdded), { sentMs: 1000, state: "answered" });
  assert.deepEqual(find(1100, 1000, invoiceFails), { sentMs: 1000, state: "lost" });
  assert.equal(find(2500, 1000, invoiceAdded), undefined);
  assert.equal(find(1100, 1000, invoiceAdded, 1050, { kind: "killed", node }), undefined);
  assert.equal(find(1100, 1000, invoiceAdded, 1050, { kind: "paused", node }), undefined);
});

test("a request that hung on the old leader is not drawn on its way to the new one", () => {
  const turned = { kind: "proxyTurned", from: "lnd-2", to: node, why: "" } as const;
  const hung = { ...invoiceFails, target: "proxy", hungMs: 3000 };
  assert.equal(drawLive(5100, renewed, 4000, turned, 5000, hung)[0]?.request?.packet, undefined);
});

test("a clock too fast for single renewals to be seen does not drain a healthy lease", () => {
  const leases = { ttlMs, expiries: new Map([[node, 4200]]) };
  for (const atMs of [2100, 6000]) {
    const [row] = draw([leads(node)], { atMs, leases, live: { monitor: renewed, speed: 10 } }).rows;
    assert.deepEqual([row?.keys[0]?.lease.fraction, row?.link?.text], [1, "renews its lease"]);
  }
});
