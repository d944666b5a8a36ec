import assert from "node:assert/strict";
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { suggestSettings } from "@leaderlab/lnd-timing";
import { readCommandLine } from "../command-line/command-line.ts";
import { createStyle } from "../terminal/style.ts";
import { runAt } from "../testing/fake-terminal.ts";
import { renderAnswer } from "./timing-answer.ts";
import { timingCommandLine } from "./timing-options.ts";
import { renderTimings } from "./timing-table.ts";

const folder = mkdtempSync(join(tmpdir(), "leaderlab-timing-"));
after(() => rmSync(folder, { recursive: true }));

const election = `[cluster]
cluster.enable-leader-election=true
cluster.leader-session-ttl=45
[healthcheck]
healthcheck.leader.interval=20s
healthcheck.leader.attempts=2
healthcheck.leader.timeout=10s
`;

function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const writeConf = (backend: string) =>
  write("lnd.conf", `[db]\ndb.backend=${backend}\n${election}`);

/** Renders the report and the suggestion without simulating either. */
function report(...argv: string[]): string {
  const options = readCommandLine(timingCommandLine, argv);
  const [node = assert.fail()] = options === "help" ? [] : options.nodes;
  const style = createStyle(false);
  const timings = renderTimings(node, { seeds: 0, distributions: [] }, style);
  return (
    renderAnswer(node, { suggestion: suggestSettings(node.settings, {}) }, style, true) + timings
  );
}

test("the report has the worst cases for the file's database", () => {
  const [worst = "", probeLag = "", takeover = ""] = report(writeConf("etcd"))
    .replace(/^.*?(?=^Worst)/ms, "")
    .split("\n");
  assert.match(worst, / 50\.5 s.*crash.* 212\.2 s.*partition/);
  assert.match(probeLag, / 61\.5 s.* 243\.2 s/);
  assert.match(takeover, / 5 s.* no graph.*native-sql.md.*--takeover.* 637 .* 8,756 /);
  const postgres = report(writeConf("postgres"));
  assert.match(postgres, /^Worst.* 50\.5 s.*crash.* 25\.1 s.*pause/m);
  assert.match(postgres, /0 s to 17\.2 s +two leaders while/);
  assert.match(postgres, /its shutdown 5 s/);
  assert.match(postgres, /without the watchdog and the fence/);
  assert.match(report("--healthcheck.leader.attempts=0"), /^Worst.*split brain forever/m);
});

test("the database comes from a flag, a file or a manifest, and otherwise is named as assumed", async () => {
  const pod = `apiVersion: v1
kind: Pod
metadata: {name: lnd}
spec:
  containers:
  - {name: lnd, image: "lightninglabs/lnd:v0.21.0-beta", args: [--db.backend=postgres]}
`;
  for (const argv of [
    [write("pod.yaml", pod)],
    [writeConf("etcd"), "--db.backend=postgres", "--ttl=60"],
  ]) {
    const { stdout } = await runAt(["timing", ...argv, "--simulate=0", "--json"]);
    assert.equal(JSON.parse(stdout)[0].settings.database, "postgres");
  }
  const [, unset = ""] = report().split("\n\n");
  assert.match(unset, /db\.backend is not set, so these times assume .* etcd/);
  assert.match(report(writeConf("sqlite")), /cannot share db\.backend=sqlite/);
  assert.doesNotMatch(report(writeConf("etcd")), /times assume/);
  const [, given = ""] = report("--takeover=10m").split("\n\n");
  assert.match(given, /takeover.* 600 s/);
  assert.doesNotMatch(given, /--takeover/);
});

test("the worst run is simulated and saved with the file's database", async () => {
  const path = join(folder, "worst.yaml");
  const argv = [
    "timing",
    writeConf("postgres"),
    "--ttl=46",
    "--simulate=1",
    "--verbose",
    `--save-worst=${path}`,
  ];
  assert.match((await runAt(argv)).stdout, /successor\s+serves\n +simulated, 1 run: 1\d\.\d+ s\n/);
  assert.match(readFileSync(path, "utf8"), /split brain for 2\d\.\d s.*^database: postgres$/ms);
  assert.deepEqual((await runAt(["scenario", "run", path])).ending, { code: 0 });
});

test("a setting that was not given is listed as a default", () => {
  const path = writeConf("etcd");
  assert.match(report(path), /^At their defaults: backoff, probe\. /m);
  const complete = report(path, "--healthcheck.leader.backoff=5s", "--probe.period=2s");
  assert.doesNotMatch(complete, /defaults/);
});

test("the suggestion for an lnd.conf states its gain, and can be appended to the file", () => {
  const path = writeConf("postgres");
  const text = report(path);
  assert.match(text, /Gain:.*partition.* 17\.2 s to 0 s/);
  const [, lines = ""] = /set this:\n(.*?)\s+Cost/s.exec(text) ?? [];
  assert.match(
    lines,
    /^ {2}\[cluster\]\n.*ttl=180\n {2}\[healthcheck\]\n.*interval=45s\n.*attempts=1/,
  );
  appendFileSync(path, lines);
  assert.doesNotMatch(report(path), /conflict|set this/);
  assert.match(report("--ttl=30"), /\n {2}--cluster\.leader-session-ttl=180\n/);
});

test("percentiles are shown only if the runs differ", () => {
  const options = readCommandLine(timingCommandLine, []);
  const [node = assert.fail()] = options === "help" ? [] : options.nodes;
  const same = { count: 3, minMs: 2000, p50Ms: 2000, p99Ms: 2000, maxMs: 2000 };
  const distributions = [
    { ...same, name: "leaseEnd" },
    { ...same, name: "detectCut", minMs: 1000 },
  ] as const;
  assert.match(
    renderTimings(node, { seeds: 3, distributions }, createStyle(false)),
    /3 runs: always 2 s\n.*3 runs: min 1 s · p50 2 s · p99 2 s · max 2 s\n/s,
  );
});

const recommended = `db.backend=postgres
cluster.enable-leader-election=true
cluster.leader-session-ttl=45
healthcheck.leader.interval=20s
`;

async function runTiming(...argv: string[]): Promise<string> {
  const { stdout, stderr } = await runAt(["timing", write("guarded.conf", recommended), ...argv]);
  return (stdout + stderr).replace(/\s+/g, " ");
}

test("with the handover, a crash of lnd differs from the loss of a machine", async () => {
  const text = await runTiming("--handover");
  assert.match(
    text,
    /^Keep your settings.* Worst case: .* 5\.5 s .* crash of lnd.* 53\.5 s .* machine.* 0\.5 s after a pause/,
  );
  assert.match(text, /with the watchdog, its handover and the fence\..* has taken 2\.4 s/);
  assert.match(text, /outage of 17 s or more can make the watchdog kill nodes/);
  const [json] = JSON.parse(await runTiming("--handover", "--json", "--simulate=0"));
  assert.equal(json.settings.leaderCheck.timeoutMs, 3_600_000);
  assert.deepEqual([json.splitBrainOutageMs, json.toleratedOutageMs], [17_000, 17_000]);
});

test("a guarded cluster gets no longer TTL, and none that its watchdog refuses", async () => {
  const slowCheck = "--healthcheck.leader.interval=60s";
  assert.match(await runTiming(slowCheck), /These settings conflict/);
  assert.match(
    await runTiming(slowCheck, "--watchdog"),
    /current settings: Worst .* 53\.5 s after a crash/,
  );
  assert.match(await runTiming("--handover", "--max-overlap=1s"), /The target holds/);
  assert.match(
    await runTiming("--handover", "--max-outage=52s"),
    /set this: \[cluster\] cluster\.leader-session-ttl=32 Cost: .* kill nodes.* Gain: .* loss of a machine/,
  );
  assert.match(await runTiming("--handover", "--max-outage=17s"), /watchdog needs a TTL of 10 s/);
  assert.match(await runTiming("--watchdog", "--ttl=9"), /ttl must be at least 10/);
  assert.match(await runTiming("--handover", "--db.backend=etcd"), /safe only with the fence/);
});

test("the watchdog and the handover of a manifest need no flag", async () => {
  const manifest = write("lnd.yaml", (await runAt(["generate", "kubernetes"])).stdout);
  const { stdout } = await runAt(["timing", manifest]);
  assert.match(
    stdout.replace(/\s+/g, " "),
    /^Keep your settings.* Worst case: .* 5\.5 s .* crash of lnd/,
  );
});

test("a guarded cluster's worst run is saved with its safeguards, and passes", async () => {
  const path = join(folder, "guarded.yaml");
  assert.doesNotMatch(
    await runTiming("--handover", "--simulate=2", `--save-worst=${path}`),
    /--real/,
  );
  assert.match(readFileSync(path, "utf8"), /^fence: true\nwatchdog: true\nhandover: true$/m);
  assert.deepEqual((await runAt(["scenario", "run", path])).ending, { code: 0 });
});

test("the takeover's caveat depends on what is known of the tables", () => {
  assert.match(report(writeConf("postgres")), /no graph.*these key-value tables.*too short/);
  assert.match(report(writeConf("etcd")), /data in etcd.*too short/);
  assert.doesNotMatch(report(writeConf("postgres"), "--takeover", "300s"), /new node/);
  assert.match(report("--handover"), /not known whether lnd uses native SQL/);
  const native = write("lnd.conf", `[db]\ndb.backend=postgres\ndb.use-native-sql=1\n${election}`);
  assert.doesNotMatch(report(native), /too short/);
  assert.match(report(native), /add little.*native-sql\.md#how-long-a-takeover-lasts/);
});
