// Jest, Mocha and node:test pass `done` to a function that declares one parameter more than they
// have arguments for, and then wait for it. So even an optional parameter can break a program.
import assert from "node:assert/strict";
import { test } from "node:test";
import { manifestContract, probeContract, proxyContract } from "@leaderlab/check";

test("a contract's case declares only its subject, so that test.each can take it", () => {
  for (const { name, cases } of [manifestContract(), probeContract(), proxyContract()])
    assert.deepEqual(new Set(cases.map(({ run }) => run.length)), new Set([1]), name);
});
