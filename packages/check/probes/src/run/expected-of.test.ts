import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type CheckContract,
  getExpectedResult,
  getExpectedResults,
  heldStates,
  type ProbeRole,
} from "@leaderlab/check-model";

const statesWith = (role: ProbeRole, contract: CheckContract, expected: string) =>
  heldStates.filter((state) => getExpectedResult(role, state, contract) === expected);

test("traffic goes only to SERVER_ACTIVE, or to every state of a leader", () => {
  for (const role of ["readiness", "waiter"] as const) {
    assert.deepEqual(statesWith(role, "serving", "yes"), ["SERVER_ACTIVE"]);
    assert.deepEqual(statesWith(role, "serving", "either"), ["tls-changed", "slow", "syncing"]);
    assert.deepEqual(statesWith(role, "leader", "yes"), [
      "NON_EXISTING",
      "LOCKED",
      "UNLOCKED",
      "RPC_ACTIVE",
      "SERVER_ACTIVE",
    ]);
    assert.ok(statesWith(role, "leader", "no").includes("migrating"));
  }
});

test("a liveness probe must pass in every state in which lnd is healthy", () => {
  assert.deepEqual(statesWith("liveness", "serving", "yes"), [
    ...heldStates.slice(0, 7),
    "syncing",
  ]);
  assert.deepEqual(statesWith("liveness", "leader", "no"), []);
});

test("a startup probe has to pass once the node serves", () => {
  assert.deepEqual(statesWith("startup", "serving", "yes"), ["SERVER_ACTIVE"]);
  assert.deepEqual(statesWith("startup", "serving", "no"), []);
});

test("a node that is behind its chain only matters to the contract synced", () => {
  const states = (contract: CheckContract) =>
    getExpectedResults("readiness", contract).map(({ state }) => state);
  assert.ok(!states("serving").includes("syncing"));
  assert.ok(states("synced").includes("syncing"));
  assert.deepEqual(statesWith("readiness", "synced", "yes"), ["SERVER_ACTIVE"]);
  assert.equal(getExpectedResult("readiness", "syncing", "synced"), "no");
});
