import assert from "node:assert/strict";
import { test } from "node:test";
import { parseLndRelease } from "../config/lnd-release.ts";
import { classifyTables } from "./classify-tables.ts";
import { describeRollback, getDatabaseFormat } from "./database-changes.ts";

const parse = (text: string) => parseLndRelease(text) ?? assert.fail(text);

test("each release has the database version and the SQL migrations of its tag", () => {
  for (const [release, ...expected] of [
    ["0.17.5", 31, "onCreation", 0],
    ["0.18.5", 31, "onCreation", 0],
    ["0.19.1", 33, "onCreation", 7],
    ["0.19.2", 33, "never", 7],
    ["0.20.3", 33, "never", 10],
    ["0.21.0", 35, "never", 18],
    ["0.21.1", 35, "never", 18],
    ["0.21.2", 35, "always", 18],
    ["v0.21.8-beta", 35, "always", 18],
    ["0.22.0", 35, "always", 21],
    ["0.21", 35, "always", 18],
  ] as const) {
    const { channelDbVersion, addsVersion, sqlMigrations } = getDatabaseFormat(parse(release));
    assert.deepEqual([channelDbVersion, addsVersion, sqlMigrations], expected, release);
  }
});

test("the consequence of a rollback depends on both releases and on the tables", () => {
  const describe = (older: string, newer: string, usesNativeSql?: boolean) =>
    describeRollback({ older: parse(older), newer: parse(newer), usesNativeSql }) ?? "none";
  assert.match(describe("0.20.3", "0.21.2"), /exits .* whenever it is elected$/);
  assert.match(describe("0.20.3", "0.21.1"), /^may still serve\. .*keysend twice.* exits .*, if /);
  // A database that 0.18 has created records its version.
  assert.match(describe("0.18.5", "0.20.3"), /exits .* whenever it is elected$/);
  assert.doesNotMatch(describe("0.20.3", "0.21.1", false), /keysend/);
  assert.match(describe("0.19.3", "0.20.3"), /^may still serve\. With native SQL, .* graph .* it$/);
  assert.equal(describe("0.19.3", "0.20.3", false), "none");
  assert.equal(describe("0.21.0", "0.21.8"), "none");
  assert.match(
    describe("0.21.8", "0.22.0"),
    /^may still serve\. .*"unknown invoice state"\. .*"wallet does not exist"\. With native SQL/,
  );
});

test("native SQL has the graph from 0.20 on, and the payments from 0.21 on", () => {
  for (const [backend, usesNativeSql, release, expected] of [
    ["postgres", true, "0.19", "key-value-graph"],
    ["postgres", undefined, "0.19", "key-value-graph"],
    ["postgres", true, "0.20", "key-value-payments"],
    ["postgres", true, "0.21", "native-sql"],
    ["postgres", false, "0.21", "key-value"],
    ["postgres", undefined, "0.21", "unknown"],
    ["etcd", undefined, "0.21", "etcd"],
    [undefined, false, "0.21", "unknown"],
  ] as const)
    assert.equal(classifyTables({ backend, usesNativeSql, release: parse(release) }), expected);
});
