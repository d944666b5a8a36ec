import assert from "node:assert/strict";
import { test } from "node:test";
import { type DeriveKey, thisMachine } from "@leaderlab/lnd-node";
import { fromSurroundings } from "./from-surroundings.ts";

const own: DeriveKey = async () => Buffer.from("own");
const cost = { N: 16, r: 8, p: 1, bytes: 32 };

test("this machine derives the same key under the former name", async () => {
  const [secret, salt] = [Buffer.from("secret"), Buffer.from("salt")];
  const key = await thisMachine.stretchSecret(secret, salt, cost);
  assert.equal(key.length, 32);
  assert.deepEqual(key, await thisMachine.deriveKey(secret, salt, cost));
});

test("a program that replaces the derivation, under either name, gets its own", () => {
  const { deriveKey: _, ...former } = thisMachine;
  for (const given of [
    { ...thisMachine, stretchSecret: own },
    { ...thisMachine, deriveKey: own },
    { ...former, stretchSecret: own },
  ]) {
    assert.equal(fromSurroundings(given)?.deriveKey, own);
  }
});
