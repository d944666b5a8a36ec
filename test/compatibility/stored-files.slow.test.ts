import assert from "node:assert/strict";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { parseTimeline, startCluster } from "@leaderlab/cluster-core";
import { readNetworkPlan } from "@leaderlab/cluster-core/formats";
import { startLnd } from "@leaderlab/cluster-core/standalone";
import { startEtcd } from "@leaderlab/etcd-server";
import { parseReport } from "@leaderlab/experiments/comparison";
import { lightning } from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { runAt } from "../../apps/cli/src/testing/fake-terminal.ts";
import { readLink } from "../../apps/page/src/run-link.ts";
import { describeApi } from "../../packages/lab/core/src/api/openapi/describe-api.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import {
  missingFields,
  type OlderVersion,
  readJsonLines,
  readStored,
  storedPath,
} from "./older-versions.ts";
import { dropNewFields } from "./stored-answers.ts";

test("an etcd snapshot and a dump of 0.1.0 open without loss", async () => {
  using copies = temporaryFolder();
  const stateFile = join(copies.path, "leaderlab-snapshot.db");
  copyFileSync(storedPath("0.1.0", "leaderlab-snapshot.db"), stateFile);
  await using restored = await startEtcd({ stateFile });
  assert.equal(restored.revision, 4);
  const keys = restored.list().map(({ key, value, version }) => [key, value, version]);
  assert.deepEqual(keys[0], ["greeting", "hello again", 2]);
  assert.deepEqual(
    restored.leases().map(({ keys }) => keys),
    [["leased/1"]],
  );
  await using loaded = await startEtcd();
  loaded.load(readStored("0.1.0", "etcd-dump.jsonl"));
  assert.equal(loaded.get("config/replicas")?.value, "4");
});

for (const [version, snapshot, dump, greeting] of [
  ["425fbad", "etcd-members/snapshot.db", "etcd-members/dump.jsonl", "hello from three"],
  ["21be8df7", "etcd/leaderlab-snapshot.db", "etcd/dump.jsonl", "hello from turn five"],
] as const) {
  test(`an etcd snapshot and a dump of ${version} open without loss`, async () => {
    using copies = temporaryFolder();
    const stateFile = join(copies.path, "leaderlab-snapshot.db");
    copyFileSync(storedPath(version, snapshot), stateFile);
    await using restored = await startEtcd({ stateFile });
    await using loaded = await startEtcd();
    loaded.load(readStored(version, dump));
    for (const etcd of [restored, loaded]) {
      assert.equal(etcd.revision, 4);
      assert.deepEqual(
        etcd.list().map(({ key, value, version }) => [key, value, version]),
        [
          ["greeting", greeting, 2],
          ["leased/1", "kept", 1],
        ],
      );
      assert.deepEqual(
        etcd.leases().map(({ keys }) => keys),
        [["leased/1"]],
      );
    }
  });
}

for (const [version, identity, memos] of [
  ["bfb3d79", /^0315ded2/, ["kept in the log"]],
  ["425fbad", /^02b7c8bc/, ["kept in version 3", "paid over a channel"]],
  ["21be8df7", /^03a685c5/, ["kept in turn five"]],
] as const) {
  test(`a wallet and a macaroon of ${version} open as the same node with its invoices`, async () => {
    using copies = temporaryFolder();
    const folder = join(copies.path, "data/chain/bitcoin/regtest");
    mkdirSync(folder, { recursive: true });
    for (const name of ["wallet.db", "admin.macaroon"]) {
      copyFileSync(storedPath(version, name), join(folder, name));
    }
    await using node = await startLnd({ lndFlags: [`--lnddir=${copies.path}`] });
    const client = createRpcClient(node.rpcAddress, { ca: Buffer.from(node.cert) });
    const macaroon = readFileSync(storedPath(version, "admin.macaroon"), "hex");
    const { GetInfo, ListInvoices } = lightning.methods;
    const { identity_pubkey } = await client.unary(GetInfo, {}, { metadata: { macaroon } });
    const { invoices } = await client.unary(ListInvoices, {}, { metadata: { macaroon } });
    client.close();
    assert.match(identity_pubkey, identity);
    assert.deepEqual(invoices.map(({ memo }) => memo).sort(), memos);
  });
}

/** Flattens a table of file names by version. */
const files = (names: Partial<Record<OlderVersion, readonly string[]>>) =>
  Object.entries(names).flatMap(([version, inVersion]) =>
    inVersion.map((name) => ({ version: version as OlderVersion, name })),
  );

const timelines = {
  "0.1.0": ["timeline/playground.jsonl", "timeline/from-api.jsonl"],
  bfb3d79: ["playground.jsonl"],
  "425fbad": ["timelines/up.jsonl", "timelines/race.jsonl"],
  "21be8df7": ["timelines/up.jsonl", "timelines/race.jsonl"],
  "0.2.0": ["timelines/up.jsonl", "timelines/race.jsonl"],
  "0.3.0": ["up.jsonl"],
  "0.5.0": ["lab.jsonl"],
  "0.10.0": ["timelines/up.jsonl", "timelines/scenario.jsonl"],
};
for (const { version, name } of files(timelines)) {
  test(`the timeline ${name} of ${version} is read`, () => {
    assert.ok(parseTimeline(readStored(version, name), name).events.length > 5);
  });
}

test("a trace of 2.0.0 keeps its calls with their messages", () => {
  const text = readStored("2.0.0", "failed.trace.jsonl");
  const { events } = parseTimeline(text, "failed.trace.jsonl");
  assert.ok(events.some((event) => event.kind === "callEnded" && "content" in event));
  assert.deepEqual(events, readJsonLines(text).slice(1));
});

for (const { file, at, state } of JSON.parse(readStored("0.10.0", "timelines/states.json"))) {
  test(`the timeline ${file} of 0.10.0 shows the same state at ${at}`, async () => {
    const path = storedPath("0.10.0", `timelines/${file}`);
    const { stdout } = await runAt(["replay", "--json", "--at", at, path]);
    assert.deepEqual(dropNewFields(JSON.parse(stdout), state), state);
  });
}

for (const { version, name } of files({
  "0.1.0": ["sim-seed7.jsonl"],
  bfb3d79: ["sim-seed11.jsonl"],
  "425fbad": ["timelines/sim-seed13.jsonl"],
  "21be8df7": ["timelines/sim-seed17.jsonl"],
  "0.2.0": ["timelines/sim-seed19.jsonl"],
})) {
  test(`the simulation ${name} of ${version} is read whole, and is too old to verify`, async () => {
    const { ending, stdout } = await runAt(["replay", storedPath(version, name)]);
    assert.match(stdout, /^The recording is intact: \d+ events/);
    assert.deepEqual(ending, { code: 2 });
  });
}

for (const { version, name } of files({
  "0.1.0": ["scenario/own.yaml"],
  bfb3d79: ["scenario.yaml"],
  "21be8df7": ["scenario/own.yaml"],
  "0.5.0": ["scenario.yaml"],
  "0.2.0": ["scenario/own.yaml"],
})) {
  test(`the scenario ${name} of ${version} runs, and prints every field that it did`, async () => {
    // The changelog's step keeps the startup time of a file without a version.
    using folder = temporaryFolder();
    const [path, text] = [join(folder.path, "own.yaml"), readStored(version, name)];
    writeFileSync(path, /^version:/m.test(text) ? text : `version: 1\n${text}`);
    const { ending, stdout } = await runAt(["scenario", "run", path, "--json"]);
    assert.deepEqual(ending, { code: 0 }, stdout);
    if (name === "scenario.yaml") return;
    const then = readJsonLines(readStored(version, "scenario/own-run.jsonl"));
    assert.deepEqual(missingFields(then, readJsonLines(stdout)), []);
  });
}

// The first three differ only in their version and time limit, so a misread version changes the verdict.
for (const [name, status, code] of [
  ["version-1.yaml", "pass", 0],
  ["version-2.yaml", "pass", 0],
  ["version-2-fails.yaml", "fail", 1],
  ["no-channel.yaml", "pass", 0],
] as const) {
  test(`the scenario ${name} of 0.10.0 keeps its verdict`, async () => {
    const path = storedPath("0.10.0", `scenarios/${name}`);
    const { ending, stdout } = await runAt(["scenario", "run", path, "--json"]);
    const result = JSON.parse(stdout.trimEnd().split("\n").at(-1) ?? "");
    assert.deepEqual([result.status, ending], [status, { code }], stdout);
  });
}

test("a scenario of 0.10.0 without a version is played", async () => {
  const path = storedPath("0.10.0", "scenarios/no-version.yaml");
  const { ending, seen } = await runAt(["scenario", "run", path]);
  // Its verdict depends on the default startup time, which a release may correct.
  assert.ok("code" in ending && [0, 1].includes(ending.code), seen);
});

test("a network and shared links of bfb3d79 parse without loss", () => {
  const { peers, channels, mineEveryMs } = readNetworkPlan(
    readStored("bfb3d79", "network.yaml"),
    "",
  );
  assert.deepEqual([peers, channels.length, mineEveryMs], [["bob", "carol"], 2, 10_000]);
  const links = readStored("bfb3d79", "links.txt").trim().split("\n");
  const runs = links.map(readLink);
  assert.deepEqual(
    runs.map(({ problems, atMs, spec }) => [problems, atMs, spec.steps.length]),
    [
      [[], 125_000, 1],
      [[], 100_000, 1],
    ],
  );
});

test("a network and a shared link of 425fbad parse without loss", () => {
  const { peers, channels } = readNetworkPlan(readStored("425fbad", "timelines/network.yaml"), "");
  assert.deepEqual([peers, channels.length], [["bob", "carol"], 2]);
  // The other links open lessons and questions, which need the page itself.
  const [, link = ""] = readStored("425fbad", "links.txt").split("\n");
  const { problems, atMs, spec } = readLink(link);
  assert.deepEqual([problems, atMs, spec.steps.length], [[], 40_000, 1]);
});

test("reports have every field that they had", async () => {
  const probe = storedPath("0.1.0", "reports/probe.sh");
  const confs = ["lnd-1", "lnd-2"].map((node) =>
    storedPath("0.5.0", `deployment/${node}/lnd.conf`),
  );
  const reports = [
    ["0.1.0", "reports/check-lint.json", "check", "--lint-only", "--format=json", probe],
    ["0.1.0", "reports/timing.json", "timing", "--json", "--simulate=2"],
    ["0.1.0", "reports/sim-summary.json", "sim", "--json", "--seed=7", "--for=12m", "--nodes=3"],
    ["bfb3d79", "sim-summary.json", "sim", "--json", "--seed=11", "--for=6m", "--nodes=3"],
    ["425fbad", "reports/sim-summary.json", "sim", "--json", "--seed=11", "--for=6m", "--nodes=3"],
    [
      "21be8df7",
      "reports/sim-summary.json",
      "sim",
      "--json",
      "--seed=17",
      "--for=3m",
      "--nodes=3",
      "--etcd-members=3",
    ],
    ["0.5.0", "reports/check.json", "check", "--json", ...confs],
    ["0.2.0", "reports/timing.json", "timing", "--json", "--simulate=2"],
    ["21be8df7", "reports/timing.json", "timing", "--json", "--simulate=2"],
    [
      "21be8df7",
      "reports/check-lint.sarif",
      "check",
      "--lint-only",
      "--format=sarif",
      storedPath("21be8df7", "reports/probe.sh"),
    ],
  ] as const;
  // Several versions have a report of the same command.
  const outputs = new Map<string, string>();
  for (const [version, name, ...argv] of reports) {
    const stdout = outputs.get(argv.join(" ")) ?? (await runAt(argv)).stdout;
    outputs.set(argv.join(" "), stdout);
    const missing = missingFields(JSON.parse(readStored(version, name)), JSON.parse(stdout));
    assert.deepEqual(missing, [], `${name} of ${version}`);
  }
});

test(
  "the report on a probe that was run has every field that it had",
  needs(parts.dash),
  async () => {
    using folder = temporaryFolder();
    const path = join(folder.path, "report.json");
    const flags = ["--timeout=60s", "--format=json", `--output=${path}`];
    await using check = leaderlab(["check", ...flags, storedPath("425fbad", "reports/probe.sh")]);
    assert.equal((await check.ended).code, 1, check.output);
    const report = JSON.parse(readFileSync(path, "utf8"));
    for (const version of ["425fbad", "21be8df7"] as const) {
      const then = JSON.parse(readStored(version, "reports/check.json"));
      assert.deepEqual(missingFields(then, report), [], version);
    }
  },
);

test("the phases of a scenario have every field that they had at 21be8df7", async () => {
  const { stdout } = await runAt(["scenario", "run", "killed-leader", "--phases=2", "--json"]);
  const then = readJsonLines(readStored("21be8df7", "scenario/phases.json"));
  assert.deepEqual(missingFields(then, readJsonLines(stdout)), []);
});

test("the playground's API has every field that it had", async () => {
  await using cluster = await startCluster({ runtime: "memory", seed: 7, nodes: 3, proxy: {} });
  await cluster.time.advance(10_000);
  await cluster.node("lnd-1").kill();
  await cluster.time.advance(10_000);
  const [snapshot, invariants] = [cluster.snapshot(), cluster.invariants()];
  const replies = [
    ["0.1.0", "timeline/api-snapshot.json", snapshot],
    ["0.1.0", "timeline/api-invariants.json", invariants],
    ["bfb3d79", "api-snapshot.json", snapshot],
    ["bfb3d79", "invariants.json", invariants],
    ["bfb3d79", "openapi.json", describeApi()],
    ["425fbad", "openapi.json", describeApi()],
    ["21be8df7", "openapi.json", describeApi()],
    ["0.3.0", "openapi.json", describeApi()],
  ] as const;
  for (const [version, name, reply] of replies) {
    const now = JSON.parse(JSON.stringify(reply));
    const missing = missingFields(JSON.parse(readStored(version, name)), now);
    assert.deepEqual(missing, [], `${name} of ${version}`);
  }
});

test("version 1 of a race's recording is read with its faults and findings", () => {
  const path = new URL("../data/race-recordings/version-1.jsonl", import.meta.url);
  const { race } = parseTimeline(readFileSync(path, "utf8"), "version-1.jsonl").header;
  const [finding] = race?.findings ?? [];
  assert.deepEqual(
    [race?.version, race?.verdict, finding?.kind, race?.faults[finding?.fault ?? -1]?.status],
    [1, "fail", "two", "failed"],
  );
});

test("a comparison report of 0.2.0 opens without loss", () => {
  const text = readStored("0.2.0", "scenario/own.report.json");
  const { format: _format, version: _version, ...stored } = JSON.parse(text);
  assert.deepEqual(parseReport(text, "own.report.json"), stored);
});
