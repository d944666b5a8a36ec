import assert from "node:assert/strict";
import { test } from "node:test";
import { listFailingNodes, measureService, StateHistory } from "@leaderlab/cluster-core/state";
import {
  buildTimeline,
  elected,
  etcdStarts,
  expires,
  invoiceAdded,
  invoiceFails,
  leads,
  waits,
} from "../testing/timelines.ts";
import { buildHeadline } from "./headline.ts";

test("a new leader is not failing until a request of its own has failed", () => {
  const node = "lnd-2";
  const events = buildTimeline(
    ...[etcdStarts, leads("lnd-1"), waits(node), 1000, invoiceAdded],
    ...[2000, invoiceFails],
    ...[3000, { kind: "killed", node: "lnd-1" } as const, expires("lnd-1"), elected(node)],
    ...[4000, { ...invoiceFails, target: node }],
    ...[5000, { kind: "state", node, state: "SERVER_ACTIVE" } as const],
    ...[6000, { ...invoiceFails, target: node }],
  );
  const titleAt = (atMs: number) => {
    const state = { ...new StateHistory(events).at(atMs), outage: measureService(events).at(atMs) };
    const failingNodes = listFailingNodes({ events, state });
    return buildHeadline({ ...state, failingNodes }, atMs, new StateHistory()).title;
  };
  assert.deepEqual([2500, 5500, 6500].map(titleAt), [
    "lnd-1 is the leader, but invoices are failing.",
    "lnd-2 is the leader.",
    "lnd-2 is the leader, but invoices are failing.",
  ]);
});
