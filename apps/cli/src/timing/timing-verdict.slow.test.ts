import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { latestRelease } from "@leaderlab/lnd-node/release";
import { runAt } from "../testing/fake-terminal.ts";
import { tempFolder } from "../testing/fixtures.ts";

const verdicts = {
  pass: [0, /^The target holds/m],
  fail: [1, /^Your settings miss the target/m],
  inconclusive: [2, /^Inconclusive/m],
} as const;

/** Checks the exit code, the text and the JSON. */
async function assertVerdict(expected: keyof typeof verdicts, args: readonly string[]) {
  const text = await runAt(["timing", ...args]);
  const json = await runAt(["timing", ...args, "--json", "--simulate=0"]);
  const [code] = verdicts[expected];
  assert.deepEqual([text.ending, json.ending], [{ code }, { code }]);
  assert.equal(JSON.parse(json.stdout)[0].status, expected);
  for (const [verdict, [, pattern]] of Object.entries(verdicts))
    assert.equal(pattern.test(text.stdout), verdict === expected, text.stdout);
}

for (const [expected, flags] of [
  ["fail", "--ttl=30s --max-overlap=15s"],
  ["fail", "--healthcheck.leader.attempts=0 --max-overlap=1h"],
  ["fail", "--ttl=45s --handover --max-outage=40s"],
  ["fail", "--ttl=45s --handover --max-outage=90s --takeover=4m"],
  ["fail", "--ttl=30s --max-overlap=15s --max-outage=10m"],
  ["inconclusive", "--ttl=45s --handover --max-outage=90s"],
  ["inconclusive", "--ttl=45s --handover --max-outage=90s --max-overlap=1s"],
  ["pass", "--ttl=45s --handover --max-outage=90s --takeover=3s"],
  ["pass", "--ttl=45s --handover --max-overlap=1s"],
  // These settings conflict, but the target allows for that.
  ["pass", "--ttl=30s --max-overlap=2m --shutdown=65s"],
  // With a channel, a shutdown has lasted 200 s, and without Postgres it can hang.
  ["fail", "--ttl=30s --max-overlap=2m"],
  ["fail", "--ttl=180s --healthcheck.leader.interval=45s --max-overlap=1m"],
  ["inconclusive", "--ttl=30s --max-overlap=5m"],
  ["inconclusive", "--ttl=180s --max-overlap=1h --db.backend=postgres"],
  ["fail", "--ttl=30s --max-overlap=2m --shutdown=200s"],
  ["fail", "--ttl=30s --max-overlap=2m --shutdown=200s --db.backend=postgres"],
  // A figure below lnd's own timeouts is not the longest shutdown.
  ["fail", "--ttl=30s --max-overlap=100s --shutdown=1s"],
  // A paused virtual machine can serve for the rest of its lease, unless it is fenced.
  ["inconclusive", "--ttl=45s --watchdog --max-overlap=1s"],
  ["inconclusive", "--ttl=45s --watchdog --max-overlap=1s --shutdown=65s"],
  ["inconclusive", "--ttl=45s --watchdog --db.backend=postgres --max-overlap=1s"],
  ["pass", "--ttl=45s --watchdog --db.backend=postgres --max-overlap=42s"],
  ["pass", "--ttl=45s --watchdog --fence --max-overlap=1s"],
  ["pass", "--ttl=45s --watchdog --max-overlap=42s --shutdown=200s"],
  ["pass", "--ttl=45s --watchdog --max-overlap=42s"],
] as const)
  test(`${flags}: ${expected}`, () => assertVerdict(expected, flags.split(" ")));

test("the longest takeover that an inconclusive report names is the longest that passes", async () => {
  const flags = ["--ttl=45s", "--handover", "--max-outage=90s"];
  const { stdout } = await runAt(["timing", ...flags]);
  const limit = Number(/takeover lasts at most ([\d.]+) s/.exec(stdout)?.[1]);
  await assertVerdict("pass", [...flags, `--takeover=${limit}s`]);
  await assertVerdict("fail", [...flags, `--takeover=${limit + 1}s`]);
});

test("the longest shutdown that an inconclusive report names is the longest that passes", async () => {
  // With the longer TTL, the assumed shutdown ends before a successor serves.
  for (const given of ["--ttl=30s", "--ttl=600s", "--ttl=180s --db.backend=postgres"]) {
    const flags = [...given.split(" "), "--max-overlap=5m"];
    const { stdout } = await runAt(["timing", ...flags]);
    const limit = Number(/shuts down within ([\d.]+) s/.exec(stdout)?.[1]);
    await assertVerdict("pass", [...flags, `--shutdown=${limit}s`]);
    await assertVerdict("fail", [...flags, `--shutdown=${limit + 1}s`]);
  }
});

test("a unit is judged as an lnd.conf is, and one node that misses the target fails them all", async (t) => {
  const [conf, unit] = [join(tempFolder(t), "lnd.conf"), join(tempFolder(t), "lnd.service")];
  const election = "cluster.enable-leader-election";
  writeFileSync(conf, `${election}=true\ncluster.leader-session-ttl=30\n`);
  writeFileSync(unit, `[Service]\nExecStart=/usr/bin/lnd --${election} --db.backend=etcd\n`);
  await assertVerdict("inconclusive", [unit, "--max-outage=10m"]);
  await assertVerdict("fail", [unit, "--max-outage=1m"]);
  await assertVerdict("pass", [unit, "--max-overlap=100s", "--shutdown=65s"]);
  assert.deepEqual((await runAt(["timing", unit, conf, "--max-overlap=210s"])).ending, { code: 1 });
  writeFileSync(conf, `${election}=true\ndb.backend=bolt\n`);
  await assertVerdict("inconclusive", [conf, "--max-overlap=10m"]);
});

const manifest = (await runAt(["generate", "kubernetes"])).stdout;

function writeManifest(t: TestContext, text: string): string {
  const path = join(tempFolder(t), "lnd.yaml");
  writeFileSync(path, text);
  return path;
}

test("a manifest proves the fence only if it installs it", async (t) => {
  await assertVerdict("pass", [writeManifest(t, manifest), "--max-overlap=1s"]);
  const objects = manifest.split(/^---\n/m);
  const withoutJob = objects.filter((text) => !/^kind: Job$/m.test(text)).join("---\n");
  for (const text of [withoutJob, manifest.replaceAll("lnd_fence.", "other.")]) {
    const flags = [writeManifest(t, text), "--max-overlap=1s"];
    await assertVerdict("inconclusive", flags);
    assert.match((await runAt(["timing", ...flags])).stdout, /pass\s+--fence/);
    await assertVerdict("pass", [...flags, "--fence"]);
  }
});

test("--fence is refused without Postgres or the watchdog", async () => {
  for (const [flags, message] of [
    [["--watchdog", "--db.backend=etcd"], /--fence needs db\.backend=postgres/],
    [[], /--fence needs the watchdog/],
  ] as const) {
    const { ending, stderr } = await runAt(["timing", "--fence", ...flags]);
    assert.deepEqual(ending, { code: 2 });
    assert.match(stderr, message);
  }
});

test("an image that is newer than every known release is not judged", async (t) => {
  const { minor, patch } = latestRelease;
  const withImage = (version: string) =>
    writeManifest(t, manifest.replace(/(?<=lightninglabs\/lnd:v)[\d.]+/g, version));
  await assertVerdict("pass", [withImage(latestRelease.version), "--max-overlap=1s"]);
  for (const version of [`0.${minor}.${patch + 1}`, `0.${minor + 1}.0`]) {
    const path = withImage(version);
    await assertVerdict("inconclusive", [path]);
    await assertVerdict("inconclusive", [path, "--max-overlap=1s"]);
    await assertVerdict("inconclusive", [path, "--max-outage=1s"]);
    await assertVerdict("pass", [path, "--max-overlap=1s", `--lnd-version=0.${minor}`]);
    const { stdout } = await runAt(["timing", path]);
    assert.ok(stdout.includes(`lnd ${version} is not a release that leaderlab knows`), stdout);
    assert.doesNotMatch(stdout, /keep your settings/i);
  }
  const candidate = manifest.replace(/(?<=lightninglabs\/lnd:v[\d.]+-beta)/g, ".rc1");
  await assertVerdict("inconclusive", [writeManifest(t, candidate)]);
});
