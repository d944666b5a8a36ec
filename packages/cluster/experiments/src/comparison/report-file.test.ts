import assert from "node:assert/strict";
import { test } from "node:test";
import { measureService } from "@leaderlab/cluster-core/state";
import { isReport, parseReport, writeReport } from "./report-file.ts";
import { buildReport, partitionRun, type TimedEvent } from "./testing/partition-run.ts";

const report = buildReport(partitionRun({ exit: 94 }));
const text = writeReport(report);

test("a report reads back as written, and is recognized under any name", () => {
  assert.deepEqual(parseReport(text, "a.json"), report);
  assert.ok(isReport(JSON.stringify(JSON.parse(text), null, 2), "a.json"));
  assert.ok(!isReport('{"format":"leaderlab-timeline","version":1}', "a.jsonl"));
});

test("damaged, foreign and newer reports each get their own error", () => {
  const cases = [
    [text.slice(0, 500), /a\.json is a damaged report: it is not complete JSON\. Create it again/],
    [text.replace('"atMs":0', '"atMs":"0"'), /"predicted\.events\.0\.atMs" is missing or invalid/],
    [text.replace('"spec":', '"spoke":'), /event 9 of "predicted" is invalid/],
    [text.replace('"version":1', '"version":2'), /has version 2 .* Upgrade leaderlab/],
    ["null", /is not a report of leaderlab/],
  ] as const;
  for (const [damaged, message] of cases)
    assert.throws(() => parseReport(damaged, "a.json"), message);
});

test("a report holds no passwords", () => {
  const dsn = "postgres://lnd:s3cr@t@127.0.0.1:5432/lnd";
  const real = partitionRun({ extra: [[1, { kind: "postgresStarted", dsn }]] });
  const log = [{ node: "lnd-1", atMs: 0, text: "invalid flag --db.etcd.pass=s3cr3t" }];
  const written = writeReport({ ...buildReport(real), log });
  assert.doesNotMatch(written, /s3cr/);
  assert.match(written, /lnd:\*\*\*\*@127\.0\.0\.1:5432/);
});

test("a long run loses its routine invoices, but none of its outages", () => {
  const extra = Array.from(
    { length: 12_000 },
    (_value, index): TimedEvent => [
      index / 200,
      index % 5000 < 4000
        ? { kind: "invoiceAdded", target: "lnd-1" }
        : { kind: "invoiceFailed", target: null, reason: "no node to call" },
    ],
  );
  const long = buildReport(partitionRun({ extra }));
  const { real, note } = parseReport(writeReport(long), "a.json");
  assert.match(note ?? "", /reached its size limit, and omits some events/);
  const outages = ({ events }: typeof real) =>
    measureService(events).outages.map(({ fromMs, toMs }) => [fromMs, toMs]);
  assert.ok(real.events.length < 100);
  assert.equal(outages(real).length, 2);
  assert.deepEqual(outages(real), outages(long.real));
});
