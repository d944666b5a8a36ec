import assert from "node:assert/strict";
import { test } from "node:test";
import type { LabNodes } from "../nodes/lab-nodes.ts";
import { checkFault } from "./real-limits.ts";

const real = { deps: { real: {} } } as unknown as LabNodes;
const simulated = { deps: {} } as unknown as LabNodes;

test("a real lab refuses the faults of etcd and Postgres with the code on which a test skips", () => {
  const faults = [
    ...["clockDrift", "etcdDown", "rpcError", "rpcDelay", "tableLock"].map((kind) => ({ kind })),
    { kind: "blackhole", link: { from: "lnd", to: "etcd" } },
    { kind: "pause", node: "etcd-2" },
  ];
  for (const fault of faults) {
    assert.throws(() => checkFault(real, fault), { code: "LAB_UNSUPPORTED" }, fault.kind);
    checkFault(simulated, fault);
  }
});

test("a real lab leaves other faults, and malformed ones, to the usual checks", () => {
  checkFault(real, { kind: "pause", node: "lnd" });
  checkFault(real, { kind: "reset", link: { from: "client", to: "lnd" } });
  checkFault(real, { kind: "typo", link: null });
});
