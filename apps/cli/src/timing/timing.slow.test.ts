import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createFakeTerminal } from "@leaderlab/lncli/testing";
import { readCommandLine, readFlagValues } from "../command-line/command-line.ts";
import { runCommand } from "../run-command.ts";
import { createStyle } from "../terminal/style.ts";
import { runAt } from "../testing/fake-terminal.ts";
import { tempFolder } from "../testing/fixtures.ts";
import { renderAnswer } from "./timing-answer.ts";
import { timingCommandLine } from "./timing-options.ts";

async function run(...argv: string[]) {
  const terminal = createFakeTerminal();
  const ending = await runCommand(["timing", ...argv], terminal);
  return { ending, out: terminal.stdout, err: terminal.stderr };
}

test("lnd's defaults are explained with their formulas", async () => {
  const { ending, out } = await run("--simulate=0", "--verbose");
  assert.deepEqual(ending, { code: 0 });
  assert.match(out, /62\.9 s to 95\.5 s +outage after a crash/);
  assert.match(out, /= TTL 90 s \+ etcd's expiry tick 0\.5 s \+ takeover 5 s/);
  assert.match(out, /0 s to 202\.2 s +two leaders while/);
  assert.match(out, /^Warning: with your current settings, an etcd outage of 34 s or more/m);
  assert.doesNotMatch(out, /conflict/);
  assert.doesNotMatch(out, /simulated|without a key/);
});

test("the tested settings get the split brain that real lnd had, and a simulation says why it is shorter", async () => {
  const { out } = await run("--ttl=180s", "--healthcheck.leader.interval=45s", "--simulate=1");
  assert.match(out, /^Worst case.*split brain for 127\.2 s in a partition/m);
  assert.match(out, /limits a shutdown\. These times allow 200 s/);
  assert.match(out, /simulated nodes have no channels.*minutes longer/);
});

test("the report begins with the watchdog, and then the tested settings and their cost", async () => {
  const { out } = await run("--ttl=20", "--simulate=0");
  const [advice = "", worstCase = ""] = out.split("\n\n");
  assert.match(
    advice,
    /^Run lnd on Postgres with the watchdog.*ttl=45 .*have not run in production.*\nWithout the handover, set this:\n/,
  );
  assert.match(advice, /ttl=180\n.*interval=45s\n.*\n.*crash can last 185\.5 s instead of 25\.5 s/);
  assert.doesNotMatch(advice, /Note: (the outage|short outages|simulated)/);
  assert.match(worstCase, /^These settings conflict.*\nWorst case: no leader for 25\.5 s/m);
});

test("a file with timings that does not enable the election is named first", async (t) => {
  const path = join(tempFolder(t), "lnd.conf");
  writeFileSync(path, "cluster.leader-session-ttl=180\n");
  assert.match((await run(path)).out, /^\S+ does not set cluster\.enable-leader-election=true/);
  assert.equal(JSON.parse((await run(path, "--json", "--simulate=0")).out)[0].lacksElection, true);
  const { ending, out } = await run(path, "--max-outage=10m", "--simulate=0");
  assert.deepEqual(ending, { code: 2 });
  assert.match(out, /Inconclusive:\n.*cannot be judged without the election/);
  assert.doesNotMatch(out, /target holds/);
});

test("an outage that exceeds --max-outage only with the probe's lag is named", async () => {
  const settings = ["--ttl=41s", "--healthcheck.leader.interval=15s", "--simulate=0"];
  const { out } = await run(...settings, "--max-outage=45s");
  assert.match(out, /^Worst case: no leader for 46\.5 s/m);
  assert.match(
    out,
    /^ +With the readiness probe's lag, the outage of 57\.5 s exceeds --max-outage/m,
  );
  assert.doesNotMatch((await run(...settings, "--max-outage=58s")).out, /exceeds --max-outage/);
});

test("each formula comes with the results of a few simulations, also in JSON", async () => {
  const { out } = await run(
    "--ttl=7",
    "--healthcheck.leader.interval=1s",
    "--simulate=1",
    "--verbose",
  );
  assert.match(out, /after a crash.*\n.*= TTL.*\n +simulated, 1 run: [\d.]+ s\n/);
  const [{ version, simulated, timings, suggestion }] = JSON.parse(
    (await run("--ttl=5", "--simulate=2", "--json")).out,
  );
  assert.deepEqual([version, simulated.seeds, suggestion.isMet], [1, 2, true]);
  assert.equal(simulated.distributions.length, 7);
  for (const { name, count, minMs, maxMs } of simulated.distributions) {
    const formula = timings.find((timing: { name: string }) => timing.name === name);
    assert.equal(count, 2);
    assert.ok(minMs >= formula.minMs && maxMs <= formula.maxMs, `${name}: ${minMs} to ${maxMs}`);
  }
});

test("an lnd.conf is read, flags override it, and a target gets a suggestion", async () => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-timing-"));
  try {
    const path = join(folder, "lnd.conf");
    writeFileSync(
      path,
      "[cluster]\ncluster.enable-leader-election=1\ncluster.leader-session-ttl=30\n[healthcheck]\nhealthcheck.leader.interval=20s\n",
    );
    const read = await run(path, "--healthcheck.leader.attempts=2", "--json", "--simulate=0");
    const [{ settings }] = JSON.parse(read.out);
    assert.deepEqual(
      [settings.ttlSeconds, settings.leaderCheck],
      [30, { intervalMs: 20_000, attempts: 2, timeoutMs: 5000, backoffMs: 5000 }],
    );
    const asked = await run(path, "--max-outage", "32s", "--probe.period=2s", "--simulate=0");
    assert.match(asked.out, /^ {2}cluster\.leader-session-ttl=23$/m);
    assert.match(asked.out, /Cost: short outages cause more needless failovers/);
    assert.deepEqual((await run(path, "--max-outage", "1s", "--simulate=0")).ending, { code: 1 });
    writeFileSync(path, "[cluster]\ncluster.leader-session-ttl=soon\n");
    const refused = await run(path);
    assert.deepEqual(refused.ending, { code: 2 });
    assert.match(refused.err, /lnd\.conf:2: .*soon/);
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test("an invalid duration, file or flag is refused with what to write instead", async () => {
  const folder = mkdtempSync(join(tmpdir(), "leaderlab-timing-"));
  const manifest = join(folder, "lnd.yaml");
  writeFileSync(manifest, "kind: Pod\n");
  const refused = [
    ["--ttl=1500ms", /--ttl takes a duration in whole seconds, such as 30s, not "1500ms"/],
    ["--max-outage=60", /--max-outage takes a duration such as 60s, 1m30s or 250ms, not "60"/],
    ["--healthcheck.leader.interval=10", /takes a duration such as 10s/],
    ["--takeover=-1s", /--takeover takes a duration/],
    ["--simulate=many", /--simulate takes a whole number from 0 to 100000/],
    ["--period=1s", /Unknown option '--period'/],
    [
      "no-such.conf",
      /no such file or directory; pass an lnd\.conf or a manifest, or the settings as flags/,
    ],
    [manifest, /lnd\.yaml .*; pass the settings as flags instead/],
  ] as const;
  try {
    for (const [argument, message] of refused) {
      const { ending, err } = await run(argument);
      assert.deepEqual(ending, { code: 2 });
      assert.match(err, message);
      assert.ok(err.split("\n").length <= 5, err);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test("a probe flag overrides the manifest, even with its default value", () => {
  const probe = { periodMs: 2000, timeoutMs: 5000, failureThreshold: 1, successThreshold: 1 };
  const { toTimedNode } = readFlagValues(timingCommandLine, new Map([["probe.period", ["10s"]]]));
  const node = {
    name: "lnd",
    options: {},
    release: undefined,
    unknownVersion: undefined,
    hasWatchdog: false,
    hasHandover: false,
    hasFence: false,
  };
  const { settings } = toTimedNode({ ...node, probe: { ...probe, initialDelayMs: 0 } });
  assert.deepEqual(settings.probe, { ...probe, periodMs: 10_000 });
});

test("settings that already meet the target are left alone", async () => {
  const { stdout } = await runAt(["timing", "--max-overlap=10m", "--shutdown=200s"]);
  assert.match(stdout, /The target holds with these settings/);
});

test("without --simulate, there are five seeds, however slow the machine is", async () => {
  let minutes = 0;
  const clock = { ...createVirtualClock(), now: () => 60_000 * minutes++ };
  const times = ["--ttl=5", "--healthcheck.leader.interval=1m", "--json"];
  const { stdout } = await runAt(["timing", ...times], { clock });
  assert.equal(JSON.parse(stdout)[0].simulated.seeds, 5);
});

test("a suggestion names each change, and lists its notes", () => {
  const rendered = (flags: string[], changes: string[], remarks: string[], isMet = true) => {
    const options = readCommandLine(timingCommandLine, flags);
    const [node] = options === "help" ? [] : options.nodes;
    assert.ok(node !== undefined);
    const suggestion = { changes, remarks, isMet, settings: node.settings };
    return renderAnswer(node, { suggestion }, createStyle(false), true).split("\n\n")[0] ?? "";
  };
  assert.match(rendered([], ["--a=1"], []), /\nWithout the handover, set this:\n {2}--a=1$/);
  assert.match(
    rendered([], [], ["a", "b"], false),
    /\nNo settings meet the target.\n {2}Note: a.\n {2}Note: b.$/,
  );
});

test("a target is inconclusive on a file without settings, unless flags supply them", async (t) => {
  const path = join(tempFolder(t), "lnd.conf");
  writeFileSync(path, "alias=shop\n");
  const timing = (...flags: string[]) =>
    runAt(["timing", path, "--simulate=0", "--takeover=3s", ...flags]);
  for (const target of ["--max-outage=10m", "--max-outage=1s", "--max-overlap=10m"]) {
    const { ending, stdout } = await timing(target);
    assert.deepEqual(ending, { code: 2 }, target);
    assert.match(stdout, /Inconclusive:\n.*has no settings to judge/);
    assert.doesNotMatch(stdout, /target holds/);
  }
  const [report] = JSON.parse((await timing("--max-outage=10m", "--json")).stdout);
  assert.deepEqual([report.status, report.missing.length], ["inconclusive", 1]);
  assert.deepEqual((await timing("--max-outage=10m", "--ttl=90s")).ending, { code: 0 });
  assert.deepEqual((await timing()).ending, { code: 0 });
  writeFileSync(path, "[cluster]\ncluster.enable-leader-election=false\n");
  assert.deepEqual((await timing("--max-outage=10m")).ending, { code: 2 });
  writeFileSync(path, "[cluster]\ncluster.enable-leader-election=true\n");
  assert.deepEqual((await timing("--max-outage=10m")).ending, { code: 0 });
});

test("contradictory targets lead to the watchdog, whose caveat appears only once", async () => {
  const { out } = await run("--max-overlap=10s", "--max-outage=40s", "--simulate=0");
  assert.match(out, /To get both, run lnd under the watchdog/);
  assert.equal(out.match(/have not run in production/g)?.length, 1);
});
