import assert from "node:assert/strict";
import { test } from "node:test";
import { createMemoryStore, createNodeKeys } from "@leaderlab/lnd-node";
import { networkParams } from "../chain/network-params.ts";
import { defaultAccounts } from "./accounts.ts";
import { type AddressBook, createAddressBook } from "./addresses.ts";

/** Creates address books that share one wallet and one database. */
function createNodes() {
  const store = createMemoryStore();
  const keys = createNodeKeys(Buffer.alloc(16, 1), 1);
  return { start: () => createAddressBook(store, keys, networkParams("regtest")) };
}

const some = (book: AddressBook, count: number) =>
  Promise.all(Array.from({ length: count }, () => book.next(defaultAccounts.witness)));

test("two leaders on one database hand out the same addresses, since each uses the index in its memory", async () => {
  const nodes = createNodes();
  const [first, second] = [nodes.start(), nodes.start()];
  const given: string[][] = [[], []];
  for (let call = 0; call < 5; call++) {
    given[0]?.push(await first.next(defaultAccounts.witness));
    given[1]?.push(await second.next(defaultAccounts.witness));
  }
  const [fromFirst = [], fromSecond = []] = given;
  assert.deepEqual(fromSecond.slice(0, 4), fromFirst.slice(1));
  assert.equal(new Set([...fromFirst, ...fromSecond]).size, 6);
});

test("a node that starts after another one has ended continues where that one was", async () => {
  const nodes = createNodes();
  const before = await some(nodes.start(), 3);
  const next = nodes.start();
  assert.equal((await next.issued()).at(-1)?.address, before.at(-1));
  assert.equal(new Set([...before, ...(await some(next, 3))]).size, 6);
});

test("two leaders derive the same next key of a family, too", async () => {
  const nodes = createNodes();
  const [first, second] = [nodes.start(), nodes.start()];
  const indexes = [await first.nextKeyIndex(6), await second.nextKeyIndex(6)];
  assert.deepEqual([...indexes, await first.nextKeyIndex(6)], [0, 1, 1]);
});
