/** Holds every log line, exit code and table that an operator's files rely on to recordings of real lnd. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { recommendedReleases } from "@leaderlab/lnd-timing";
import { root } from "../../tidy/source-files.ts";
import type { Situation } from "./signal-recorder.ts";

const read = (path: string) => readFileSync(join(root, path), "utf8");
const recordings = read("test/real-cluster/signals/recording.jsonl")
  .trim()
  .split("\n")
  .map(
    (line) => JSON.parse(line).seen as { version: string; situations: Record<string, Situation> },
  )
  .map((seen) => ({ ...seen, release: /\d+\.\d+\.\d+/.exec(seen.version)?.[0] ?? "" }));
/** The runs with two releases, which no single recording can show. */
const mixedRuns = read("test/conformance/channel-incidents/watchdog.jsonl");

const toGuide = (name: string) => `docs/guides/${name}.md`;
const guides = "kubernetes monitoring native-sql one-node-to-cluster operations upgrade-a-cluster"
  .split(" ")
  .map(toGuide)
  .concat("docs/handbook.md", "docs/reference/fence.md");
const scripts = [
  "alerts.yaml",
  "check-dump.sh",
  "create-wallet.sh",
  "fence.sql",
  "pod-wallet.sh",
].map((name) => `examples/cluster/${name}`);
const files = [...guides, ...scripts, "packages/tools/drill/src/fence.ts"].map(read).join("\n");

/** Each text that those files look for, and a situation in which they expect it. */
const texts: Readonly<Record<string, string>> = {
  "Version Info": "serves",
  "Opening the main database": "serves",
  "BlockbeatDispatcher is starting": "serves",
  "Waiting for wallet encryption password": "migration succeeds",
  "wallet does not exist": "no wallet",
  "invalid passphrase": "wrong password",
  "address already in use": "peer port in use",
  "context canceled": "standby is stopped",
  "[CRT]": "misses a block, and loses its key",
  "Shutting down due to error": "migration fails",
  "[CRT] SQLB: Caught unhandled error": "is fenced",
  "permission denied": "is fenced",
  "(SQLSTATE 42501)": "is fenced",
  "faild to run migrations for the native SQL store": "migration fails",
  "invoices bucket tombstoned": "native SQL is turned off",
  "Dirty database version": "migration was killed",
  "migration failed": "applied migration is repeated",
  "already exists": "applied migration is repeated",
};
const textsOfOlderNodes = ["cannot revert to prior version", "unknown invoice state"];

test("the recordings are of the release that we deploy, and of the one before it", () => {
  assert.deepEqual(
    recordings.map(({ release }) => release),
    ["0.21.8", recommendedReleases.lnd],
  );
});

test("every text that a guide says lnd logs is in the list", () => {
  const quoted = /\b(?:logs|logged|log says|exits with|fail(?:s|ing)? with) `([^`]+)`/g;
  const notLnds = /^(watchdog: |the handover is |NO_ROUTE$|updates to statefulset)/;
  const unknown = Array.from(guides.map(read).join("\n").matchAll(quoted), ([, text = ""]) => text)
    .filter((text) => !notLnds.test(text))
    .filter((text) => !(text in texts || textsOfOlderNodes.includes(text)));
  assert.deepEqual(unknown, []);
  for (const text of [...Object.keys(texts), ...textsOfOlderNodes])
    assert.ok(files.includes(text), `No file relies on "${text}" any more.`);
  for (const text of textsOfOlderNodes) assert.ok(mixedRuns.includes(text), text);
});

for (const { release, version, situations } of recordings) {
  const get = (name: string) => situations[name] ?? assert.fail(`${release} lacks "${name}".`);
  const isOlder = release !== recommendedReleases.lnd;

  test(`lnd ${release} says what the files look for`, () => {
    for (const [text, name] of Object.entries(texts)) {
      const { log, replies = [] } = get(name);
      assert.ok([...log, ...replies].join("\n").includes(text), `${name}: ${text}`);
    }
    assert.match(get("is fenced").replies?.join() ?? "", /\(SQLSTATE 42501\)/);
    assert.match(version, /version \d+\.\d+/);
  });

  test(`lnd ${release} raises the log alert only if something is wrong`, () => {
    assert.doesNotMatch(get("serves").log.join("\n"), /\[CRT\]|Shutting down due to error/);
  });

  test(`a deposed lnd ${release} does not take the fence back when it is unlocked`, () => {
    assert.equal(get("is unlocked after it was fenced").holder, "lnd_2");
  });

  test(`lnd ${release} opens its peer port after its database, as the watchdog assumes`, () => {
    const steps = ["Opening the main database", "Database(s) now open", "Server listening on"];
    const positions = steps.map((step) =>
      get("serves").log.findIndex((line) => line.includes(step)),
    );
    assert.ok(positions.every((position, index) => position > (positions[index - 1] ?? -1)));
  });

  test(`lnd ${release} exits with the codes for which our files restart it always`, () => {
    const codes = ["misses a block, and loses its key", "is fenced", "migration fails"].map(
      (name) => get(name).exitCode,
    );
    assert.deepEqual(codes, isOlder ? [0, 0, 1] : [15, 1, 1]);
  });

  test(`lnd ${release} has the tables and buckets that the files name`, () => {
    const { relations = {}, buckets = [] } = get("migration succeeds");
    const known = Object.keys({ ...relations, ...situations["SQL wallet"]?.relations });
    const named = files.matchAll(
      /(?:relname = '|to_regclass\('public\.|(?:UPDATE|FROM) (?:public\.)?(?=\w+_kv|invoice|amp_|schema_))(\w+)|\b(\w+_id_seq)\b/g,
    );
    const names = new Set(Array.from(named, ([, table, sequence]) => table ?? sequence));
    assert.ok(names.size >= 10, [...names].join());
    if (isOlder) names.delete("wallets");
    const missing = [...names].filter((name) => !known.some((one) => one.endsWith(`.${name}`)));
    assert.deepEqual(missing, []);
    for (const [, bucket = ""] of files.matchAll(/'([a-z-]+-bucket)'/g))
      assert.ok(buckets.includes(bucket), bucket);
  });

  test(`a pod can tell from the tables of lnd ${release} which wallet and layout it has`, () => {
    const isUsed = (name: string, table: string) => get(name).relations?.[table] === true;
    const exists = (name: string, table: string) => table in (get(name).relations ?? {});
    for (const [evidence, without, withIt] of [
      [(name: string) => isUsed(name, "public.walletdb_kv"), "no wallet", "serves"],
      [(name: string) => exists(name, "public.amp_sub_invoices"), "serves", "migration fails"],
      [(name: string) => exists(name, "public.payment_htlc_attempts"), "serves", "migration fails"],
      [(name: string) => get(name).keys?.length === 1, "no wallet in etcd yet", "wallet in etcd"],
    ] as const)
      assert.deepEqual([evidence(without), evidence(withIt)], [false, true], without);
    if (isOlder) return;
    assert.deepEqual(
      ["no SQL wallet yet", "SQL wallet"].map((name) => isUsed(name, "btcwallet.wallets")),
      [false, true],
    );
    assert.ok(!isUsed("SQL wallet", "public.walletdb_kv"));
  });
}
