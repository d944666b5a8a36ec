import assert from "node:assert/strict";
import { test } from "node:test";
import { draw } from "../../testing/draw.ts";
import { cut, inject, invoiceAdded, leads, waits } from "../../testing/timelines.ts";

const cluster = [leads("lnd-1"), waits("lnd-2")];

test("a partitioned node's lease has an upper bound, unless only responses are lost", () => {
  const readLease = (fault: ReturnType<typeof cut>) =>
    draw([...cluster, 20_000, fault, 25_000, invoiceAdded]).rows[0]?.keys[0]?.lease.text;
  assert.equal(readLease(cut("lnd-1:etcd")), "≤ 55 s left");
  const oneWay = inject({ kind: "blackhole", link: "lnd-1:etcd", direction: "toClient" });
  assert.equal(readLease(oneWay), "? s left");
});

test("behind a proxy, a cut between the clients and a node is drawn", () => {
  const proxy = { kind: "proxyTurned", from: null, to: "lnd-1", why: "" } as const;
  const readTexts = (link: string) =>
    draw([...cluster, proxy, cut(link)]).rows.map(({ request }) => request?.text);
  assert.deepEqual(readTexts("client:lnd-1"), ["no direct calls", undefined]);
  assert.deepEqual(readTexts("client:lnd-2"), ["", "no direct calls"]);
});
