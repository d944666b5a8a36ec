import assert from "node:assert/strict";
import { test } from "node:test";
import { describeFirstDifference, listFactRows } from "./describe-comparison.ts";
import { formatComparison } from "./format-comparison.ts";
import type { ComparisonReport } from "./report-file.ts";
import { buildReport, buildRun, partitionRun, type TimedEvent } from "./testing/partition-run.ts";

const differences = (report: ComparisonReport) =>
  listFactRows(report, "-")
    .filter(({ fact }) => fact.verdict === "differs")
    .map(({ fact, predicted, real }) => `${fact.name}: ${real}, not ${predicted}`);

test("a shutdown that takes 30 s longer than predicted fails, and the exit is the first difference", () => {
  const report = buildReport(partitionRun({ exit: 94.4 }));
  assert.equal(report.verdict, "fail");
  assert.deepEqual(formatComparison(report), [
    "Predicted: 2 simulated runs",
    "Real: lnd 0.21.99, etcd 3.6.16, 1 run",
    "",
    "fact                 predicted     real          verdict",
    "final leader         lnd-2         lnd-2         agrees",
    "most leaders         2             2             agrees",
    "exit codes           lnd-1: 0      lnd-1: 0      agrees",
    "lnd-1's final state  down          down          agrees",
    "downtime             not measured  not measured",
    "no leader            0.0 s         0.0 s         agrees",
    "split brain          37.0-38.0 s   67.4 s        DIFFERS",
    "lnd-2's takeover     3.0 s         3.0 s         agrees",
    "lnd-1's shutdown     35.0-36.0 s   65.4 s        DIFFERS",
    "",
    "A time may miss its predicted range by 5 %. That margin is at least 1.5 s, and at most 10 s.",
    "First difference: lnd-1 exited at +94.4 s, not +64.0 s.",
    "Real lnd differs on 2 of 8 facts.",
  ]);
});

test("a comparison fits a width, and keeps every verdict", () => {
  const lines = formatComparison(buildReport(partitionRun({ exit: 94.4 })), 50);
  assert.deepEqual(
    lines.filter((line) => line.length > 50),
    [],
  );
  assert.match(lines.join("\n"), /^split brain +37\.0-38\.0 s +67\.4 s\n {2}verdict {2}DIFFERS$/m);
});

test("runs are aligned at the first fault, however long their clusters took to start", () => {
  assert.equal(buildReport(partitionRun({ fault: 50 })).verdict, "pass");
});

test("a time agrees up to the tolerance on either side of its range, and no further", () => {
  const verdicts = [62.2, 62.3, 66.8, 66.9].map(
    (exit) => buildReport(partitionRun({ exit })).verdict,
  );
  assert.deepEqual(verdicts, ["fail", "pass", "pass", "fail"]);
});

test("a time between two distant outcomes of a race differs", () => {
  const runs = [partitionRun(), partitionRun({ exit: 94 })] as const;
  assert.equal(buildReport(partitionRun({ exit: 94 }), runs).verdict, "pass");
  assert.ok(
    differences(buildReport(partitionRun({ exit: 80 }), runs)).includes(
      "lnd-1's shutdown: 51.0 s, not 35.0 s or 65.0 s",
    ),
  );
});

test("an exit code differs even if every time agrees", () => {
  const report = buildReport(partitionRun({ code: 1 }));
  assert.deepEqual(differences(report), ["exit codes: lnd-1: 1, not lnd-1: 0"]);
  assert.equal(describeFirstDifference(report), "exit codes: lnd-1: 1, not lnd-1: 0.");
});

test("a moment that differs gets a row if no fact does", () => {
  const extra: TimedEvent[] = [[40, { kind: "leaseExpired", node: "lnd-3", lease: "lnd-3" }]];
  const surprise = buildReport(partitionRun({ extra }));
  assert.equal(surprise.verdict, "fail");
  assert.deepEqual(differences(surprise), ["lnd-3's lease expired: +40.0 s, not never"]);
  assert.match(describeFirstDifference(surprise) ?? "", /which no simulated run showed/);
  const noShow = buildReport(partitionRun(), [partitionRun({ extra })]);
  assert.match(describeFirstDifference(noShow) ?? "", /expired at \+40\.0 s did not come true/);
});

const call = (id: number, at: number, code: "OK" | "UNKNOWN", seconds = 0): TimedEvent[] => {
  const fields = { node: "lnd-1", method: "GetInfo", call: id } as const;
  return [
    [at, { kind: "callSent", ...fields }],
    [at + seconds, { kind: "callEnded", ...fields, code, tookMs: seconds * 1000 }],
  ];
};

test("scheduled calls are compared in the order sent, by status code and latency", () => {
  const predicted = partitionRun({ extra: [...call(1, 1, "OK"), ...call(2, 2, "OK")] });
  const real = partitionRun({ extra: [...call(1, 1, "OK", 14), ...call(2, 2, "UNKNOWN")] });
  assert.deepEqual(differences(buildReport(real, [predicted])), [
    "lnd-1's GetInfo latency: 14.0 s, not 0.0 s",
    "lnd-1's GetInfo (2): UNKNOWN, not OK",
  ]);
});

test("many calls that agree share one row", () => {
  const run = (last: "OK" | "UNKNOWN") =>
    partitionRun({
      extra: [1, 2, 3, 4, 5, 6, 7, 8].flatMap((id) => call(id, id, id < 8 ? "OK" : last)),
    });
  const rows = listFactRows(buildReport(run("UNKNOWN"), [run("OK")]), "-").slice(-2);
  assert.deepEqual(
    rows.map(({ fact, predicted }) => `${fact.name}: ${predicted}`),
    ["lnd-1's GetInfo (8): OK", "other calls: 7 results"],
  );
});

test("repeated calls are compared by how their results changed, not by their number", () => {
  const run = (...codes: readonly ("OK" | "UNKNOWN")[]) => ({
    ...partitionRun({ extra: codes.flatMap((code, index) => call(index, index, code)) }),
    repeatedCalls: ["lnd-1's GetInfo"],
  });
  assert.equal(buildReport(run("OK", "OK", "UNKNOWN"), [run("OK", "UNKNOWN")]).verdict, "pass");
  assert.deepEqual(differences(buildReport(run("OK", "OK"), [run("OK", "UNKNOWN")])), [
    "lnd-1's GetInfo calls: OK, not OK, then failed",
  ]);
});

test("downtime is the longest time without an invoice, and a failed step is a fact", () => {
  const invoices = (recovery: number): TimedEvent[] => [
    [-1, { kind: "invoiceAdded", target: "lnd-1" }],
    [5, { kind: "invoiceFailed", target: "lnd-1", reason: "timeout" }],
    [recovery, { kind: "invoiceAdded", target: "lnd-2" }],
  ];
  const real = { ...partitionRun({ extra: invoices(50) }), failedStep: "step 3: timed out" };
  assert.deepEqual(differences(buildReport(real, [partitionRun({ extra: invoices(28) })])), [
    "failed step: step 3, not none",
    "downtime: 51.0 s, not 29.0 s",
  ]);
});

test("a doubt about the real run makes both agreement and a difference inconclusive", () => {
  for (const exit of [64, 94]) {
    const { verdict, missing } = buildReport(partitionRun({ exit }), undefined, ["too busy"]);
    assert.deepEqual([verdict, missing], ["inconclusive", ["too busy"]]);
  }
});

test("runs that agree because nothing happened in them are inconclusive", () => {
  const started: TimedEvent = [0, { kind: "nodeStarted", node: "lnd-1" }];
  const cases = [
    [buildRun([], 60), /no node was started/],
    [buildRun([started], 1), /ended before any node served/],
    [
      buildRun([started, [20, { kind: "killed", node: "lnd-1" }]], 20),
      /right after its first fault/,
    ],
  ] as const;
  for (const [run, reason] of cases) {
    const { verdict, missing } = buildReport(run, [run]);
    assert.equal(verdict, "inconclusive");
    assert.match(missing.join(), reason);
  }
});

test("runs that were cut off at different points of their start are inconclusive", () => {
  const started: TimedEvent = [0, { kind: "nodeStarted", node: "lnd-1" }];
  const unlocked: TimedEvent = [0.5, { kind: "state", node: "lnd-1", state: "UNLOCKED" }];
  const report = buildReport(buildRun([started], 1), [buildRun([started, unlocked], 1)]);
  assert.notDeepEqual(differences(report), []);
  assert.equal(report.verdict, "inconclusive");
});
