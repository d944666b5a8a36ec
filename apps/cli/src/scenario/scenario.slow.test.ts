import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { parseTimeline } from "@leaderlab/cluster-core";
import { createFakeTerminal } from "@leaderlab/lncli/testing";
import { runCommand } from "../run-command.ts";

const folder = mkdtempSync(join(tmpdir(), "leaderlab-scenario-"));
after(() => rmSync(folder, { recursive: true }));

async function run(...argv: string[]) {
  const terminal = createFakeTerminal();
  const ending = await runCommand(["scenario", ...argv], terminal);
  return { ending, out: terminal.stdout, err: terminal.stderr };
}

function file(text: string): string {
  const path = join(folder, "mine.yaml");
  writeFileSync(path, text);
  return path;
}

const mine = `scenario: mine
title: A leader that is killed
nodes: 2
ttl: 3s
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
  - kill: lnd-1
  - await: { kind: failover }
expect:
  - event: { kind: failover, from: lnd-1, to: lnd-2 }
`;

test("the scenarios that come with the lab are listed, and one is run by its name", async () => {
  const listed = await run("list");
  assert.match(listed.out, /^paused-leader +A leader that is paused longer than its TTL/m);
  const { ending, out } = await run("run", "paused-leader", "--verbose");
  assert.deepEqual(ending, { code: 0 });
  assert.match(out, /lnd-2 +elected leader/);
  assert.match(out, /holds +overlap lnd-1 lnd-2 lasts from 0s to 9s/);
  assert.match(out, /Every expectation held\.\n$/);
});

/** Runs a scenario, and returns the lines of its story without their times. */
async function tellStory(scenario: string): Promise<string[]> {
  const { out } = await run(scenario);
  return [...out.matchAll(/^ *[\d.]+ s {2}(.*)$/gm)].map(([, words = ""]) => words);
}

/** Writes a scenario whose steps begin when lnd-1 serves. */
const withSteps = (settings: string, ...steps: string[]) =>
  file(`scenario: mine
title: Mine
version: 3
${settings}
expect: [{ event: { kind: elected } }]
steps:
  - await: { kind: state, node: lnd-1, state: SERVER_ACTIVE }
${steps.map((step) => `  - ${step}\n`).join("")}`);

test("a run tells its story: the faults, who served when, and the verdict", async () => {
  assert.deepEqual(await tellStory("three-leaders"), [
    "lnd-1 serves",
    "etcd is down",
    "etcd is back",
    "no node serves (lnd-1 failed its leader check, and has exited)",
    "lnd-1 restarts",
    "lnd-3 serves, after 6.4 s without a leader",
    "lnd-3: lease expired",
    "lnd-2: lease expired",
    "lnd-2: wrote to the database after losing its election key (no fencing)",
    "lnd-1 and lnd-3 serve at once",
    "lnd-1, lnd-2 and lnd-3 serve at once",
    "lnd-1 and lnd-2 serve at once (lnd-3 failed its leader check, and has exited)",
    "lnd-3 restarts",
    "lnd-1 serves (lnd-2 failed its leader check, and has exited)",
    "lnd-2 restarts",
  ]);
  assert.match(
    (await run("three-leaders")).out,
    /^Split brain: two or more nodes served at once for 59\.9 s, and at one point 3 did/m,
  );
});

test("the story names the fault that ends, and says when clients fail and recover", async () => {
  const story = await tellStory(
    withSteps(
      "nodes: 2\nttl: 90s\ninvoices: 1s",
      '{ after: 3s, inject: { kind: latency, link: "lnd-1:etcd", latencyMs: 5 }, as: slow }',
      '{ inject: { kind: partition, link: "lnd-1:etcd" }, as: cut }',
      "{ after: 1s, undo: slow }",
      "{ after: 30s, undo: cut }",
      "after: 10s",
    ),
  );
  assert.match(
    story.slice(3).join("\n"),
    /^undone: .* 5 ms longer\ninvoices fail: .*\nundone: .* partitioned\ninvoices succeed again, after \d+ failed$/,
  );
});

test("the story says where the nodes are stuck if none serves at the end", async () => {
  const path = withSteps("nodes: 2\nttl: 3s\nnoPasswordFile: [lnd-2]", "kill: lnd-1", "after: 1m");
  assert.match(
    (await run(path)).out,
    /^At the end, no node serves: lnd-1 is down, lnd-2 is LOCKED/m,
  );
});

test("the story of a crash loop does not grow with its length", async () => {
  const settings = "ttl: 3s\nsupervised: true\nwrongPassword: [lnd-2, lnd-3]";
  const tell = (wait: string) => tellStory(withSteps(settings, "kill: lnd-1", `after: ${wait}`));
  const story = await tell("2m");
  assert.ok(story.includes("lnd-2 has exited again; its further restarts are not listed"));
  assert.deepEqual(await tell("10m"), story);
});

test("the story says when etcd's leader steps down", async () => {
  assert.ok((await tellStory("etcd-two-leaders")).includes("etcd-1 no longer leads etcd"));
});

test("`run` can be left out, and --list is `list`", async () => {
  const path = file(mine);
  assert.deepEqual(await run(path), await run("run", path));
  assert.deepEqual(await run("killed-leader"), await run("run", "killed-leader"));
  assert.deepEqual(await run("--list"), await run("list"));
  assert.match((await run("lsit")).err, /did you mean "?list/);
  for (const argv of [[], ["run"], ["--list", "killed-leader"], ["killed-leader", path]])
    assert.match((await run(...argv)).err, /expected list, schema, or one scenario/);
});

test("a scenario's expectations decide the exit code: 0 when all hold, 1 when one does not", async () => {
  assert.deepEqual((await run("run", file(mine))).ending, { code: 0 });
  const { ending, out } = await run("run", file(`${mine}  - never: { kind: killed }\n`));
  assert.deepEqual(ending, { code: 1 });
  assert.match(out, /broken +never killed: it happened at [\d.]+ s/);
});

test("an error in a file is reported with line and column, and exit code 2", async () => {
  for (const [text, said] of [
    [
      mine.replace("kill: lnd-1", "kil: lnd-1"),
      /mine\.yaml:7:5: steps\.1: unknown field kil \(did you mean kill\?\)/,
    ],
    [mine.replace("ttl: 3s", "ttl: soon"), /mine\.yaml:4:6: ttl: takes a duration such as/],
    [mine.replace("nodes: 2", "nodes: [2"), /mine\.yaml:\d+:\d+: /],
    ["title: x\n", /mine\.yaml:1:1: scenario: /],
  ] as const) {
    const { ending, err } = await run("run", file(text));
    assert.deepEqual(ending, { code: 2 });
    assert.match(err, said);
  }
  assert.match((await run("run", "nothing")).err, /there is no scenario and no file nothing/);
});

test("a flag that lnd refuses is an error of the file", async () => {
  const { ending, err } = await run("run", file(`${mine}lnd: { lnd-1: ["--nonsense"] }\n`));
  assert.deepEqual(ending, { code: 2 });
  assert.match(err, /^leaderlab scenario: mine: failed to load config: unknown flag `nonsense'\n$/);
});

test("the schema is JSON schema", async () => {
  const schema = JSON.parse((await run("schema")).out);
  assert.equal(schema.type, "object");
  assert.deepEqual(schema.required, ["scenario", "title", "steps", "expect"]);
});

test("--phases finds the moment at which an incident costs most, and names what it breaks", async () => {
  const timed = mine.replace("ttl: 3s", "ttl: 30s\nhealthCheck: { interval: 10s }");
  const path = file(`${timed}  - { window: noLeader, lasts: [0s, 30s] }\n`);
  const { ending, out } = await run("run", path, "--phases", "4");
  const outages = [...out.matchAll(/^ +\+[\d.]+ s +([\d.]+) s +never/gm)].map(([, seconds]) =>
    Number(seconds),
  );
  assert.equal(outages[0], Math.max(...outages), "the first run aims at the worst moment");
  assert.ok(
    outages.every((seconds) => seconds > 24 && seconds < 40),
    `two thirds of a lease to a whole one, and a takeover: ${out}`,
  );
  assert.match(out, new RegExp(`worst +${Math.max(...outages).toFixed(1)} s`));
  assert.match(out, /failed in 1 of 4: noLeader lasts from 0s to 30s; at \+/);
  assert.deepEqual(ending, { code: 1 });
});

test("--phases gives each run its own seed, and counts the runs with split brain", async () => {
  const { out } = await run("run", "three-leaders", "--phases=4", "--seed=2", "--json");
  const runs = out
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  const { splitBrainRuns } = runs.pop();
  assert.deepEqual(
    runs.map(({ seed }) => seed),
    [2, 3, 4, 5],
  );
  assert.equal(splitBrainRuns, runs.filter(({ harm }) => harm.twoLeadersMs > 0).length);
  assert.ok(splitBrainRuns > 0, out);
});

test("--phases refuses a scenario in which nothing breaks", async () => {
  const { ending, err } = await run(
    "run",
    file(mine.replace("  - kill: lnd-1\n", "")),
    "--phases=2",
  );
  assert.match(err, /phases need a step that breaks something/);
  assert.deepEqual(ending, { code: 2 });
});

test("the same seed gives the same events, and another seed others", async () => {
  const linesOf = async (seed: number) =>
    (await run("run", file(mine), "--json", `--seed=${seed}`)).out.trim().split("\n");
  const lines = await linesOf(0);
  assert.deepEqual(await linesOf(0), lines);
  assert.notDeepEqual(await linesOf(1), lines);
  const objects = lines.map((line) => JSON.parse(line));
  assert.equal(objects.pop().holds, true);
  assert.deepEqual(
    objects.map(({ seq }) => seq),
    objects.map((_, index) => index + 1),
  );
});

test("phases are a table with one heading, and end with 0 when every expectation holds in each", async () => {
  const { ending, out } = await run("run", file(mine), "--phases=2");
  const [title, heading, first, second, worst, ...rest] = out.split("\n");
  assert.equal(title, "A leader that is killed");
  assert.equal(
    heading,
    "    phase   downtime  split brain  misrouted traffic  seed     leader  clients",
  );
  for (const row of [first, second, worst]) {
    assert.match(
      row ?? "",
      /^(?=.{9} {5}[ \d]\d\.) +(\+\d+\.\d s|worst) {5}[ \d]\d\.\d s {8}never {10}no probes( {5}[12] +(successor|first) +calling)?$/,
    );
  }
  assert.deepEqual(
    [rest.toSpliced(2, 1), ending],
    [
      ["", "Split brain in 0 of 2 runs.", "Every expectation held in every phase.", ""],
      { code: 0 },
    ],
  );
  assert.match(
    rest[2] ?? "",
    /^Exercised: 6 steps; 2 faults, each seen to take effect; 4 elections/,
  );
  const refused = await run("run", file(`${mine}lnd: { lnd-1: [--nonsense] }\n`), "--phases=2");
  assert.match(refused.err, /^leaderlab scenario: mine: failed to load config/);
});

test("a scenario for one runtime is refused on the other, and a mistyped name gets a hint", async () => {
  const { err } = await run("run", file(`${mine}fabrics: [sockets]\n`));
  assert.match(err, /^leaderlab scenario: mine is for sockets only\n/);
  assert.match((await run("run", "killed-leadr")).err, /; did you mean killed-leader\?\n$/);
  assert.match(
    (await run("run", "nothing")).err,
    /; `npx --no leaderlab scenario list` shows all\n$/,
  );
});

test("list and schema exit with 0, and the schema is indented", async () => {
  const [list, schema] = [await run("list"), await run("schema")];
  assert.deepEqual([list.ending, schema.ending], [{ code: 0 }, { code: 0 }]);
  assert.match(schema.out, /^\{\n {2}"/);
});

test("a pass says what was exercised, and a run that proves nothing exits with 2", async () => {
  assert.match(
    (await run("run", file(mine))).out,
    /^Exercised: 3 steps; 1 fault, seen to take effect; 2 elections; 1 failover; \d invariants\.$/m,
  );
  const path = file(`${mine}  - never: { kind: exited, node: lnd-9 }\n`);
  for (const flags of [[], ["--phases=1"]]) {
    const { ending, out } = await run("run", path, ...flags);
    assert.deepEqual(ending, { code: 2 });
    assert.match(out, /\nInconclusive:\n {2}never exited lnd-9: lnd-9 never ran; check the name/);
    const json = (await run("run", path, "--json", ...flags)).out.trim().split("\n").at(-1);
    const { holds, verdict, missing } = JSON.parse(json ?? "");
    assert.deepEqual([holds, verdict, missing.length], [false, "inconclusive", 1]);
  }
});

test("a run with split brain says so next to its verdict, although it passes", async () => {
  assert.match(
    (await run("run", "paused-leader")).out,
    /^Split brain: two nodes served at once for [\d.]+ s\. .*breaks no invariant/m,
  );
  assert.doesNotMatch((await run("run", file(mine))).out, /Split brain/);
});

test("--timeline writes the run's events and settings, which replay opens", async () => {
  const path = join(folder, "run.jsonl");
  const failing = `${mine}  - never: { kind: killed }\nwatchdog: false\n`;
  const { ending, out, err } = await run("run", file(failing), "--json", "--timeline", path);
  assert.deepEqual([ending, err], [{ code: 1 }, ""]);
  const { header, events } = parseTimeline(readFileSync(path, "utf8"), path);
  assert.deepEqual(header.options, { sessionTtlSeconds: 3, fence: false, watchdog: false });
  assert.deepEqual(
    events.map((event) => JSON.stringify(event)),
    out.trim().split("\n").slice(0, -1),
  );
  const terminal = createFakeTerminal();
  assert.deepEqual(await runCommand(["replay", "--at=1h", path], terminal), { code: 0 });
  assert.match(terminal.stdout, /lnd-2 +SERVER_ACTIVE, key 1 of 1/);
  assert.match((await run("killed-leader", "--timeline", path)).err, /replay \S*run\.jsonl/);
});

test("--timeline is refused before the run if there is no single run or no file to write", async () => {
  const path = join(folder, "refused.jsonl");
  const refusals = [
    [[path, "--phases=2"], /--timeline records one run.*--save-worst/],
    [[path, "--real"], /--timeline cannot be combined with --real.*--compare/],
    [[""], /--timeline needs a file name/],
    [[file(mine)], /--timeline would replace .*mine\.yaml/],
    [[join(folder, "missing", "run.jsonl")], /--timeline: .*its folder does not exist/],
  ] as const;
  for (const [args, message] of refusals) {
    const { ending, out, err } = await run("run", file(mine), "--timeline", ...args);
    assert.deepEqual([ending, out], [{ code: 2 }, ""]);
    assert.match(err, message);
  }
});

test("--timeline keeps every event of a run that has more than a cluster retains", async () => {
  const path = join(folder, "long.jsonl");
  const long = mine.replace("  - await: { kind: failover }", "  - kill: lnd-2\n  - after: 110s");
  await run("run", file(`${long}invoices: 10ms\n`), "--timeline", path);
  const { header, events } = parseTimeline(readFileSync(path, "utf8"), path);
  assert.deepEqual([events[0]?.seq, events.length > 10_000, header.omitted], [1, true, undefined]);
});
