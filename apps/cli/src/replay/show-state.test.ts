import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { startCluster, writeTimeline } from "@leaderlab/cluster-core";
import { createFakeTerminal } from "@leaderlab/lncli/testing";
import { runCommand } from "../run-command.ts";

const folder = mkdtempSync(join(tmpdir(), "leaderlab-replay-"));
after(() => rmSync(folder, { recursive: true }));

async function replay(...argv: string[]) {
  const terminal = createFakeTerminal();
  const ending = await runCommand(["replay", ...argv], terminal);
  return { ending, out: terminal.stdout, err: terminal.stderr };
}

test("a recording is shown as it was at a moment", async () => {
  await using cluster = await startCluster({ runtime: "memory", seed: 1, nodes: 2 });
  await cluster.time.advance(5000);
  await cluster.fault({ kind: "latency", link: "lnd-2:etcd", latencyMs: 20 });
  await cluster.node("lnd-1").kill();
  await cluster.time.advance(10_000);
  const file = join(folder, "run.jsonl");
  writeFileSync(file, writeTimeline(cluster.timeline.events));

  const before = await replay("--at", "4s", file);
  assert.deepEqual(before.ending, { code: 0 });
  assert.match(
    before.out,
    /lnd-1 {2}SERVER_ACTIVE, key 1 of 2\n {2}lnd-2 {2}WAITING_TO_START, key 2 of 2\n$/,
  );
  assert.match(before.out, /^After 4 s, \d+ of \d+ events:\n/);
  const during = await replay("--at", "5500ms", file);
  assert.match(during.out, /lnd-1 {2}killed, key 1 of 2/);
  assert.match(during.out, /lnd-2:etcd takes 20 ms longer/);
  assert.match(during.out, /noLeader for 0\.50 s/);
  assert.match((await replay("--at", "15s", file)).out, /lnd-1 {2}killed, no key in etcd/);
});

test("a server that is down is named, in the text and in the JSON", async () => {
  const bodies = [
    { kind: "postgresStarted", dsn: "" },
    { kind: "postgresStopped" },
    { kind: "bitcoindStopped" },
  ] as const;
  const file = join(folder, "outage.jsonl");
  const events = bodies.map((body, index) => {
    return { ...body, seq: index + 1, atMs: 1000 * index, unixMs: 0 };
  });
  writeFileSync(file, writeTimeline(events));
  assert.doesNotMatch((await replay("--at", "500ms", file)).out, /Postgres|down/);
  const { out } = await replay("--at", "2s", file);
  assert.match(out, /events:\n {2}Postgres is not answering\n {2}bitcoind is down\n$/);
  const json = JSON.parse((await replay("--at", "2s", "--json", file)).out);
  assert.deepEqual([json.isPostgresRunning, json.isBitcoindDown], [false, true]);
});

test("an invalid moment and a file that is not a recording are refused", async () => {
  const file = join(folder, "none.jsonl");
  writeFileSync(file, "hello\n");
  const noTime = await replay("--at", "soon", file);
  assert.deepEqual(noTime.ending, { code: 2 });
  assert.match(noTime.err, /--at/);
  const noFile = await replay("--at", "4s", file);
  assert.deepEqual(noFile.ending, { code: 2 });
  assert.match(noFile.err, /none\.jsonl:1/);
});

test("a recording that lacks its first events says so, in its header and when it is shown", async () => {
  await using cluster = await startCluster({ runtime: "memory", seed: 1, nodes: 2 });
  await cluster.time.advance(5000);
  const file = join(folder, "late.jsonl");
  const text = writeTimeline(cluster.timeline.events.slice(3), { omitted: ["2 of 9 findings"] });
  assert.match(text, /^.*"omitted":\["the events before number 4","2 of 9 findings"\]/);
  writeFileSync(file, text);
  const { err } = await replay("--at", "4s", file);
  assert.match(err, /incomplete.* lacks the events before number 4; 2 of 9 findings\./);
});
