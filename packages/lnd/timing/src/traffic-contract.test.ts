import assert from "node:assert/strict";
import { test } from "node:test";
import { lndStates, stateTable } from "./lnd-states.ts";
import { getsTraffic, statesWithTraffic } from "./traffic-contract.ts";

test("the states have lnd's numbers, in the order in which a node goes through them", () => {
  assert.deepEqual(
    lndStates.map((state) => stateTable[state].number),
    [255, 0, 1, 2, 3, 4],
  );
});

test("a serving contract routes only to SERVER_ACTIVE, and a leader contract to all but a standby", () => {
  assert.deepEqual(statesWithTraffic("serving"), ["SERVER_ACTIVE"]);
  assert.deepEqual(statesWithTraffic("leader"), [
    "NON_EXISTING",
    "LOCKED",
    "UNLOCKED",
    "RPC_ACTIVE",
    "SERVER_ACTIVE",
  ]);
});

test("an unknown state gets no traffic", () => {
  for (const state of ["STARTING", "toString", 4])
    assert.equal(getsTraffic(state, "leader"), false);
});
