import assert from "node:assert/strict";
import { test } from "node:test";
import { ScenarioRun } from "@leaderlab/experiments/memory";
import { readScenario } from "@leaderlab/experiments/scenarios";
import { parseTimeline, stateAt, worstHarm } from "@leaderlab/lnd-cluster/state";
import {
  type AnalysisProgress,
  type Rejection,
  summarizeHarm,
  type Trial,
} from "./analysis-progress.ts";
import { analyzeIncident } from "./analyze-incident.ts";
import {
  exampleIncident,
  type IncidentInput,
  readIncidentLink,
  readTrialLink,
  writeIncidentLink,
  writeTrialLink,
} from "./incident-input.ts";
import { listDeviations } from "./incident-setup.ts";
import { formatTrialFile, recordTrial } from "./run-trial.ts";

/** Analyzes an incident up to its best suggestion, or to the end if it has none. */
async function study(changes: Partial<IncidentInput>) {
  const trials: Trial[] = [];
  const rejections: Rejection[] = [];
  const formValues = { ...exampleIncident, nodes: "2", tries: "1", ...changes };
  for await (const progress of analyzeIncident(formValues)) {
    if (progress.kind === "trial") trials.push(progress.trial);
    if (progress.kind === "rejection") rejections.push(progress.rejection);
    if (progress.kind === "suggestion") return { trials, rejections, ...progress };
  }
  return { trials, rejections, suggestion: undefined };
}

const firstAnswer = async (changes: Partial<IncidentInput>) =>
  (await analyzeIncident({ ...exampleIncident, ...changes }).next()).value;

test("a shorter TTL helps after a crash, but is rejected because it makes split brain worse", async () => {
  const { trials, rejections, suggestion } = await study({ broke: "kill", seconds: "5" });
  assert.equal(suggestion, undefined);
  const { noInvoiceMs, twoLeadersMs, wrongTrafficMs } = worstHarm(trials);
  assert.ok(noInvoiceMs > 60_000 && twoLeadersMs === 0);
  assert.ok(wrongTrafficMs > 20_000 && wrongTrafficMs < 32_000, "three probes must fail");
  const [{ newLine, incident, before, after } = assert.fail()] = rejections;
  assert.equal(newLine, "cluster.leader-session-ttl=30");
  assert.equal(incident, "lnd-1 is partitioned from etcd for 180 s");
  assert.ok(after.worstMs > before.worstMs + 30_000);
});

test("the example finds the split brain that only some seeds show, and its advice removes it", async () => {
  const { trials, suggestion } = await study({ nodes: "3", tries: "12" });
  const splitBrain = summarizeHarm(trials, "twoLeadersMs");
  assert.ok(splitBrain.affectedRuns > 0 && splitBrain.affectedRuns < 6);
  assert.equal(suggestion?.newLine, "cluster.leader-session-ttl=120");
  assert.equal(worstHarm(suggestion.trials).twoLeadersMs, 0);
  assert.ok(suggestion.tradeoffs.some(({ incident }) => /crashes/.test(incident)));

  const { phase, harm } = trials.find((trial) => trial.harm.twoLeadersMs > 0) ?? assert.fail();
  const formValues = { ...exampleIncident, tries: "12" };
  const overlapAtWorstMoment = async (line?: string) => {
    const link = readTrialLink(`#${writeTrialLink({ formValues, phase, line })}`) ?? assert.fail();
    const { text, worstMomentMs } = await recordTrial(link);
    const { windows } = stateAt(parseTimeline(text, "run").events, worstMomentMs);
    return windows.some(({ window }) => window === "overlap");
  };
  assert.equal(await overlapAtWorstMoment(), true, `${harm.twoLeadersMs} ms in the analysis`);
  assert.equal(await overlapAtWorstMoment(suggestion.newLine), false);
  await assert.rejects(overlapAtWorstMoment("alias=x"), /does not exist/);
});

test("the first run of a partition finds the split brain that needs a later leader, and can be saved", async () => {
  const conf = "cluster.leader-session-ttl=90\nhealthcheck.leader.interval=30s";
  const formValues = { ...exampleIncident, conf, broke: "cut", seconds: "150", tries: "1" };
  const steps = analyzeIncident(formValues);
  await steps.next();
  const { value } = await steps.next();
  assert.ok(value?.kind === "trial");
  const { twoLeadersMs } = value.trial.harm;
  assert.ok(twoLeadersMs > 34_000 && twoLeadersMs < 38_000, `${twoLeadersMs} ms`);

  const text = await formatTrialFile({ formValues, phase: 0, line: undefined });
  const run = await ScenarioRun.start({ scenario: readScenario(text, "run.yaml"), seed: 1 });
  await run.runToEnd(3_600_000);
  assert.equal(run.outcome().verdict, "pass");
  assert.match(text, new RegExp(`split brain for ${(twoLeadersMs / 1000).toFixed(1)} s`));
});

test("advice to check more often names the needless failovers that it causes", async () => {
  const conf = "cluster.leader-session-ttl=60\nhealthcheck.leader.interval=60s";
  const { suggestion } = await study({ conf, broke: "cut", seconds: "300" });
  assert.equal(suggestion?.newLine, "healthcheck.leader.interval=10s");
  assert.match(suggestion.needlessFailovers ?? "", /for 15 s .* in 100 % of cases instead of 17 %/);
});

test("a distant etcd lengthens the downtime after a shutdown", async () => {
  const steps = analyzeIncident({ ...exampleIncident, broke: "stop", latency: "50" });
  await steps.next();
  const { value } = await steps.next();
  assert.ok(value?.kind === "trial" && value.trial.harm.noInvoiceMs > 29_000);
});

test("a probe that standbys pass is the suggested change", async () => {
  const conf = "cluster.leader-session-ttl=15\nhealthcheck.leader.interval=5s";
  const { trials, suggestion } = await study({ conf, probe: "lncli state", broke: "stop" });
  assert.equal(suggestion?.newLine, exampleIncident.probe);
  assert.equal(worstHarm(trials).wrongTrafficMs, Number.POSITIVE_INFINITY);
  assert.ok(worstHarm(suggestion.trials).wrongTrafficMs < 32_000);
});

test("input that cannot be simulated is rejected with its field", async () => {
  for (const [field, value, caption] of [
    ["conf", "alias=a\ncluster.leader-ttl=5", /line 2: .*cluster\.leader-ttl/],
    ["conf", "cluster.leader-session-ttl=9999", /from 2 to 600/],
    ["probe", "/opt/check", /no other program/],
    ["seconds", "1e9", /1 to 900/],
    ["latency", "501", /0 to 500/],
    ["broke", "constructor", /Choose/],
    ["broke", "member", /With one member/],
  ] as const) {
    const answer = await firstAnswer({ [field]: value });
    assert.ok(answer?.kind === "refused" && answer.field === field, value);
    assert.match(answer.message, caption);
  }
});

test("a database that is not simulated is named", async () => {
  assert.match(
    JSON.stringify(await firstAnswer({ conf: "db.backend=sqlite" })),
    /in etcd, because nodes cannot share sqlite/,
  );
});

test("a link has the settings, and no other line of lnd.conf", () => {
  const formValues = {
    ...exampleIncident,
    conf: "cluster.leader-session-ttl=30",
    probe: "a && b # c",
    nodes: "2",
  };
  const link = writeIncidentLink({
    ...formValues,
    conf: `db.etcd.pass=secret\r\n${formValues.conf}\r\n`,
  });
  assert.deepEqual(readIncidentLink(`#${link}`), formValues);
});

test("an analysis reports each trial, then each candidate change and each incident that it checks", async () => {
  const conf =
    "cluster.leader-session-ttl=5\nhealthcheck.leader.interval=2s\nhealthcheck.leader.timeout=1s";
  const formValues = {
    ...exampleIncident,
    conf,
    probe: "",
    nodes: "2",
    broke: "kill",
    seconds: "3",
    tries: "2",
  };
  const all: AnalysisProgress[] = [];
  for await (const progress of analyzeIncident(formValues)) {
    all.push(progress);
    if (progress.kind === "working" && progress.caption.includes("partitioned")) break;
  }
  const incident = "lnd-1 crashes and stays down for 3 s";
  assert.deepEqual(all[0], { kind: "begun", incident, count: 2, notes: listDeviations(conf) });
  const tries = all.flatMap((progress) => (progress.kind === "trial" ? [progress.trial] : []));
  assert.deepEqual(
    tries.map(({ leader }) => leader),
    ["successor", "first"],
  );
  for (const { beginMs, settledMs, endMs, lanes, outages } of tries) {
    assert.deepEqual(
      lanes.map(({ name }) => name),
      ["invoices", "lnd-1", "lnd-2"],
    );
    assert.equal(beginMs, lanes[1]?.marks[0]?.atMs, "the incident begins with the kill");
    assert.ok(beginMs + 3000 <= settledMs && settledMs < endMs && outages.length > 0);
    assert.equal(endMs, lanes[0]?.marks.at(-1)?.atMs);
  }
  const caption = all.flatMap((progress) =>
    progress.kind === "working" ? [progress.caption] : [],
  );
  assert.deepEqual(
    caption.filter((line) => line.startsWith("Trying lncli")),
    [1, 2].map((count) => `Trying ${exampleIncident.probe}: run ${count} of 2`),
  );
  assert.equal(
    caption.at(-1),
    `Checking what happens without ${exampleIncident.probe} if lnd-1 is partitioned from etcd for 180 s`,
  );
});

test("a node that gives up the lead is restarted, as on Kubernetes", async () => {
  const conf = "cluster.leader-session-ttl=5\nhealthcheck.leader.interval=2s";
  const formValues = {
    ...exampleIncident,
    conf,
    nodes: "2",
    broke: "freeze",
    seconds: "10",
    tries: "1",
  };
  const steps = analyzeIncident(formValues);
  await steps.next();
  const { value } = await steps.next();
  assert.ok(value?.kind === "trial");
  const { marks, spans } = value.trial.lanes[1] ?? assert.fail();
  assert.deepEqual([marks.length, spans.at(-1)?.appearance], [1, "waits"]);
});

test("a harmless incident gets no suggestion", async () => {
  const conf = "cluster.leader-session-ttl=15";
  const formValues = {
    ...exampleIncident,
    conf,
    nodes: "1",
    broke: "cut",
    seconds: "1",
    tries: "1",
  };
  const kinds: string[] = [];
  for await (const { kind } of analyzeIncident(formValues)) kinds.push(kind);
  assert.deepEqual(kinds, ["begun", "trial"]);
});
