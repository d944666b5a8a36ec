import assert from "node:assert/strict";
import { test } from "node:test";
import { worstHarm } from "@leaderlab/cluster/state";
import type { AnalysisProgress, Trial } from "./analysis-progress.ts";
import { analyzeIncident } from "./analyze-incident.ts";
import {
  exampleIncident,
  type IncidentInput,
  readIncidentLink,
  writeIncidentLink,
} from "./incident-input.ts";
import { listDeviations } from "./incident-setup.ts";

/** Analyzes an incident with one start time, up to its best suggestion. */
async function study(changes: Partial<IncidentInput>) {
  const tries: Trial[] = [];
  for await (const progress of analyzeIncident({
    ...exampleIncident,
    nodes: "2",
    tries: "1",
    ...changes,
  })) {
    if (progress.kind === "try") tries.push(progress.trial);
    if (progress.kind !== "suggestion") continue;
    return {
      ...progress.suggestion,
      before: worstHarm(tries),
      after: worstHarm(progress.suggestion.tries),
    };
  }
  assert.fail("no line helps");
}

const firstAnswer = async (changes: Partial<IncidentInput>) =>
  (await analyzeIncident({ ...exampleIncident, ...changes }).next()).value;

test("a shorter lease helps against a crash, at the price of two leaders when a link is cut", async () => {
  const { newLine, before, after, tradeoffs, checkedIncidents } = await study({
    broke: "kill",
    seconds: "5",
  });
  assert.equal(newLine, "cluster.leader-session-ttl=30");
  assert.deepEqual(checkedIncidents, [
    "lnd-1 is cut off from etcd for 180 s",
    "etcd is away for 20 s",
  ]);
  assert.ok(tradeoffs.every(({ beforeMs, afterMs }) => afterMs > beforeMs + 4000));
  assert.ok(before.noInvoiceMs > 60_000 && after.noInvoiceMs < 45_000);
  assert.equal(before.twoLeadersMs, 0);
  assert.ok(
    before.wrongTrafficMs > 20_000 && before.wrongTrafficMs < 32_000,
    "three probes must fail",
  );
  assert.ok(
    tradeoffs.some(({ kind, incident }) => kind === "twoLeadersMs" && /cut off/.test(incident)),
  );
});

test("a probe that standbys pass is the suggested change", async () => {
  const conf = "cluster.leader-session-ttl=15\nhealthcheck.leader.interval=5s";
  const { newLine, before, after } = await study({ conf, probe: "lncli state", broke: "stop" });
  assert.equal(newLine, exampleIncident.probe);
  assert.equal(before.wrongTrafficMs, Number.POSITIVE_INFINITY);
  assert.ok(after.wrongTrafficMs < 32_000);
});

test("input that cannot be simulated is rejected with its field", async () => {
  for (const [field, value, caption] of [
    ["conf", "alias=a\ncluster.leader-ttl=5", /line 2: .*cluster\.leader-ttl/],
    ["conf", "cluster.leader-session-ttl=9999", /from 2 to 600/],
    ["probe", "/opt/check", /no other program/],
    ["seconds", "1e9", /1 to 900/],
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
    JSON.stringify(await firstAnswer({ conf: "db.backend=postgres" })),
    /in etcd, not postgres/,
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
    if (progress.kind === "working" && progress.caption.includes("cut off")) break;
  }
  const incident = "lnd-1 has no power for 3 s";
  assert.deepEqual(all[0], { kind: "begun", incident, count: 2, notes: listDeviations(conf) });
  const tries = all.flatMap((progress) => (progress.kind === "try" ? [progress.trial] : []));
  assert.deepEqual(
    tries.map(({ shiftMs }) => shiftMs),
    [0, 1000],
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
    caption.filter((line) => line.includes("lncli")),
    [1, 2].map((count) => `Trying ${exampleIncident.probe}: ${count} of 2`),
  );
  assert.equal(
    caption.at(-1),
    "A line helps. Checking its price if lnd-1 is cut off from etcd for 180 s: 1 of 1 without it",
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
  assert.ok(value?.kind === "try");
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
  assert.deepEqual(kinds, ["begun", "try"]);
});
