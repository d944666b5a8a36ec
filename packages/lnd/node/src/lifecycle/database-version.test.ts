import assert from "node:assert/strict";
import { test } from "node:test";
import { parseLndRelease } from "../config/lnd-release.ts";
import { updateBuckets } from "../db/buckets.ts";
import { createMemoryStore } from "../db/memory-store.ts";
import { type DatabaseUser, syncVersion } from "./database-version.ts";

const parse = (text: string) => parseLndRelease(text) ?? assert.fail(text);

/** Opens a database with each release in turn, and returns what the last one got. */
async function open(
  releases: string,
  user: Partial<DatabaseUser> = {},
  store = createMemoryStore(),
): Promise<string> {
  let result = "";
  for (const release of releases.split(" ").map(parse)) {
    const { refusal, notSimulated = "opens" } = await updateBuckets(store, (tx) =>
      syncVersion(tx, { release, usesNativeSql: false, leaderReleases: undefined, ...user }),
    );
    result = refusal ? `refuses ${refusal.recorded} for ${refusal.own}` : notSimulated;
  }
  return result;
}

for (const [releases, expected] of [
  ["0.21.2 0.20.3", /^refuses 35 for 33$/],
  ["0.20.3 0.21.8 0.20.3 0.20.3", /^refuses 35 for 33$/],
  ["0.20.3 0.21.2 0.21.1 0.20.3", /^refuses 35 for 33$/],
  ["0.22 0.18", /^refuses 35 for 31$/],
  ["0.18 0.19.3 0.18", /^refuses 33 for 31$/],
  ["0.19.1 0.21.0 0.20.3", /^refuses 35 for 33$/],
  ["0.20.3 0.21.1 0.20.3", /may serve too\. On Postgres.* exits once 0\.21\.2 or later has used/],
  ["0.21.0 0.20.1", /^lnd 0\.20\.1 opened a database that lnd 0\.21\.0 has used/],
  ["0.21.2 0.20.3 0.21.2", /^opens$/],
  ["0.22 0.21", /may serve too\. It cannot collect a payment [^.]*0\.22[^.]*\.$/],
  ["0.20.3 0.19.3", /^opens$/],
  ["0.17 0.18 0.19 0.20 0.21 0.22", /^opens$/],
] as const) {
  test(`a database that is opened by ${releases} treats the last as lnd's source does`, async () => {
    assert.match(await open(releases), expected);
  });
}

test("with native SQL, the caveat names the data that an older release lacks", async () => {
  assert.match(await open("0.21.1 0.20.3", { usesNativeSql: true }), /pay a keysend twice/);
  assert.match(await open("0.20.3 0.19.3", { usesNativeSql: true }), /uses the graph as it was/);
});

test("a cluster takes a database back only once none of its leaders runs the newer release", async () => {
  const inCluster = (...releases: string[]) => ({ leaderReleases: releases.map(parse) });
  assert.match(await open("0.22 0.20", inCluster("0.21", "0.20")), /^refuses/);
  assert.match(await open("0.22 0.20", inCluster("0.20", "0.20")), /real one exits instead/);
  assert.doesNotMatch(await open("0.22 0.21", inCluster("0.22", "0.21")), /wallet/);
  assert.match(await open("0.22 0.21", inCluster("0.21", "0.21")), /does not find a wallet/);
  assert.equal(await open("0.22 0.20 0.20", inCluster("0.20", "0.20")), "opens");
});

test("any release opens a database of an earlier leaderlab, in any order", async () => {
  const store = createMemoryStore();
  await updateBuckets(store, (tx) =>
    tx.put(["channeldb", "metadata"], "dbp", Buffer.from([0, 0, 0, 35])),
  );
  assert.equal(await open("0.17", {}, store), "opens");
  for (const releases of ["0.22 0.20", "0.21.2 0.17"])
    assert.match(await open(releases, {}, store), /real one exits instead/);
});
