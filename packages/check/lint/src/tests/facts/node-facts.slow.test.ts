import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../analysis/judge-file.ts";

async function findRule(rule: string, lines: readonly string[], etcdLatencyMs = 0) {
  const text = ["cluster.enable-leader-election=true", "cluster.id=a", ...lines, ""].join("\n");
  const settings = { contract: "serving", etcdLatencyMs } as const;
  const { findings } = await judgeFile({ file: "lnd.conf", text }, settings);
  return findings.find((finding) => finding.rule === rule);
}

const readSeconds = (message = "") => Number(/for ([\d.]+) s$/.exec(message)?.[1]);

test("lnd's defaults get a note with the worst split brain of `timing`, and advice that shortens it at a cost", async () => {
  const { message, advice = "" } = (await findRule("TIME004", [])) ?? assert.fail();
  assert.equal(readSeconds(message), 202.2);
  assert.match(advice, /The cost .*the outage after a crash can last/);
  const [, ...lines] = /Without the handover, set (\S+) and (\S+)\./.exec(advice) ?? assert.fail();
  assert.equal(readSeconds((await findRule("TIME004", lines))?.message), 127.2);
});

test("a distant etcd delays the successor, and can fail every check", async () => {
  const { message } = (await findRule("TIME004", [], 50)) ?? assert.fail();
  assert.ok(readSeconds(message) > 171 && readSeconds(message) < 177, message);
  const lines = ["healthcheck.leader.timeout=100ms"];
  assert.equal(await findRule("TIME001", lines), undefined);
  assert.match((await findRule("TIME001", lines, 200))?.message ?? "", /at least 210ms/);
});

test("with Postgres, the leader exits sooner, because only its resignation hangs", async () => {
  const { message } = (await findRule("TIME004", ["db.backend=postgres"])) ?? assert.fail();
  assert.ok(readSeconds(message) > 3 && readSeconds(message) < 8, message);
});

test("a file with Postgres and a distant etcd is told that rollouts are timed for etcd", async () => {
  const listNotices = async (backend: string, etcdLatencyMs: number) => {
    const text = `cluster.enable-leader-election=true\ncluster.id=a\ndb.backend=${backend}\n`;
    const settings = { contract: "serving", etcdLatencyMs } as const;
    const { notices } = await judgeFile({ file: "lnd.conf", text }, settings);
    return notices.map(({ position, message }) => `${position?.line}: ${message}`);
  };
  assert.deepEqual([await listNotices("etcd", 20), await listNotices("postgres", 0)], [[], []]);
  assert.match(
    (await listNotices("postgres", 20)).join(),
    /^3: .*Postgres.* in etcd.*leaderlab timing/,
  );
});

test("the advice for conflicting timings names its cost", async () => {
  const { advice } =
    (await findRule("TIME001", ["cluster.leader-session-ttl=30"])) ?? assert.fail();
  assert.match(
    advice ?? "",
    /^Run lnd .* watchdog.*ttl=180 .* The cost .*the outage after a crash/,
  );
});

test("with Postgres, that cost has no takeover through a distant etcd", async () => {
  const lines = ["cluster.leader-session-ttl=30", "db.backend=postgres"];
  const { advice } = (await findRule("TIME001", lines, 50)) ?? assert.fail();
  assert.match(advice, /the outage after a crash can last 18\d(\.\d+)? s instead of 3\d/);
});
