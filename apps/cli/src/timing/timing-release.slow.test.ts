import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { runAt } from "../testing/fake-terminal.ts";
import { tempFolder } from "../testing/fixtures.ts";

function runTiming(t: TestContext, lines: string, ...flags: string[]) {
  const path = join(tempFolder(t), "lnd.conf");
  writeFileSync(path, `cluster.enable-leader-election=true\ndb.backend=postgres\n${lines}\n`);
  return runAt(["timing", path, ...flags]);
}

for (const lines of [
  "[watchonlynode]",
  "db.use-native-sql-wallet=true",
  "db.postgres.tx-isolation=serializable",
])
  test(`${lines} is accepted, unless the release is 0.21`, async (t) => {
    assert.deepEqual((await runTiming(t, lines)).ending, { code: 0 });
    const { ending, stderr } = await runTiming(t, lines, "--lnd-version=0.21");
    assert.deepEqual(ending, { code: 2 });
    assert.match(stderr, /lnd 0\.21\.8 rejects this file, but 0\.22\.0 accepts it.*--lnd-version/);
    assert.doesNotMatch(stderr, /did you mean/);
  });

test("the release decides which tables a takeover reads", async (t) => {
  const readTables = async (...flags: string[]) => {
    const args = ["--json", "--simulate=0", ...flags];
    const { stdout } = await runTiming(t, "db.use-native-sql=true", ...args);
    return JSON.parse(stdout)[0].takeover.tables;
  };
  assert.equal(await readTables(), "native-sql");
  assert.equal(await readTables("--lnd-version=0.19"), "key-value-graph");
});

test("a release without the leader check is told to upgrade before it sets one", async (t) => {
  const { stdout } = await runTiming(t, "", "--lnd-version=0.18.2");
  assert.match(stdout, /^lnd 0\.18\.2 has no leader check.*0\.18\.3.*split brain forever/s);
});

test("a release that is not known is refused", async (t) => {
  const { ending, stderr } = await runTiming(t, "", "--lnd-version=0.99");
  assert.deepEqual(ending, { code: 2 });
  assert.match(stderr, /--lnd-version takes a release from/);
});
