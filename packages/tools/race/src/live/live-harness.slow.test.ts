import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { type TestContext, test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { findDetachedDescendants, stillExists, waitUntilGone } from "@leaderlab/processes";
import { defaultMarkers } from "../model/work-lines.ts";
import { startLiveHarness } from "./live-harness.ts";
import type { ProgramCopy } from "./program-copy.ts";

const clock = createRealClock();

async function open(t: TestContext, etcdMembers = 1) {
  const harness = await startLiveHarness({ clock, etcdMembers, lines: defaultMarkers });
  t.after(() => harness.close());
  const run = async (script: string) => {
    const copy = await harness.addCopy({
      command: ["sh", "-c", script],
      env: { EXTRA: "{name} {other}" },
    });
    await Promise.all([copy.start(), copy.start()]);
    return copy;
  };
  const call = async (path: string, body: object) => {
    const url = `${harness.cluster.etcdEndpoints[0]}/v3/${path}`;
    const reply = await fetch(url, {
      method: "POST",
      body: JSON.stringify(body),
      headers: { connection: "close" },
    });
    assert.equal(reply.status, 200, await reply.text());
  };
  return { harness, run, call };
}

async function until(isDone: () => boolean): Promise<void> {
  while (!isDone()) await clock.sleep(5);
}

const exited = (copy: ProgramCopy) => until(() => !copy.isRunning);

for (const etcdMembers of [1, 3]) {
  test(`work signals carry the version of an etcd with ${etcdMembers} member(s)`, async (t) => {
    const { harness, run, call } = await open(t, etcdMembers);
    const version = async () => {
      const copy = await run("echo working=true");
      await exited(copy);
      return Object.values(copy.lines[0]?.etcd ?? {}).join();
    };
    const [a, b] = [btoa("a"), btoa("ab")];
    assert.equal(harness.etcd.hasWrites, false);
    await call("kv/put", { key: b });
    assert.deepEqual([await version(), harness.etcd.hasWrites], ["2,0,false", true]);
    assert.deepEqual([harness.etcd.hasKey("a"), harness.etcd.hasKey("ab")], [false, true]);
    await call("kv/deleterange", { key: b });
    assert.equal(await version(), "3,1,false");
    await call("lease/grant", { ID: 7, TTL: 600 });
    await call("kv/put", { key: a, lease: 7 });
    assert.deepEqual([await version(), harness.etcd.listLeaseTtls()], ["4,2,true", [600_000]]);
    if (etcdMembers > 1) return;
    await harness.etcd.stop();
    assert.deepEqual(harness.etcd.listLeaseTtls(), []);
    await harness.etcd.start();
    await call("kv/put", { key: a, lease: 7 });
    await call("kv/put", { key: b });
    await call("kv/deleterange", { key: b });
    assert.equal(await version(), "7,2,true");
    await call("lease/revoke", { ID: 7 });
    assert.equal(await version(), "8,3,true");
    await call("kv/put", { key: b });
    await call("kv/put", { key: b });
    await call("kv/compaction", { revision: 10 });
    assert.equal(await version(), "10,4,true");
  });
}

test("a copy gets its addresses, and its lines on stderr and its exit are recorded in order", async (t) => {
  const { harness, run } = await open(t);
  const copy = await run(
    'echo "$LAB_NAME|$EXTRA|$ETCD_ENDPOINTS|{etcd-host}:{etcd-port}|$PORT|{work}|{folder}"; printf working=true >&2; exit 3',
  );
  await exited(copy);
  const line = copy.lines.find(({ text }) => text.includes("|"))?.text ?? "";
  assert.match(
    line,
    new RegExp(
      `^copy-1\\|copy-1 {other}\\|(127.0.0.1:\\d+)\\|\\1\\|${copy.port}\\|http://.*/copy-1\\|`,
    ),
  );
  assert.deepEqual(
    harness.record.events.map(({ kind }) => kind),
    ["started", "begins", "ended"],
  );
  assert.deepEqual(
    [copy.failures, copy.lastExit, copy.stopRequested],
    [1, { code: 3, signal: null }, false],
  );
  const folder = line.split("|").at(-1) ?? "";
  assert.ok(existsSync(folder));
  await harness.close();
  assert.ok(!existsSync(folder));
  await assert.rejects(run("true"), /the race has been stopped/);
});

test("faults are applied and recorded once, and a copy that ignores SIGTERM is killed", async (t) => {
  const { harness, run } = await open(t);
  const copy = await run("trap '' TERM; echo ready; sleep 1000");
  await until(() => copy.lines.length > 0);
  const faults = () => harness.cluster.faults.length;
  await Promise.all([copy.cut(), copy.cut(), copy.start()]);
  const undos = [await copy.slowDown(), await copy.resetConnections()];
  assert.deepEqual([faults(), copy.isCut], [3, true]);
  assert.match(JSON.stringify(harness.cluster.faults), /"latencyMs":100,"jitterMs":100\b/);
  await Promise.all([copy.heal(), copy.heal(), ...undos.map((undo) => undo())]);
  assert.deepEqual([faults(), copy.isCut], [0, false]);
  copy.wake();
  copy.freeze();
  copy.freeze();
  await copy.terminate(1);
  copy.freeze();
  assert.deepEqual(
    [copy.lastExit?.signal, copy.failures, copy.isFrozen, copy.stopRequested],
    ["SIGKILL", 0, false, true],
  );
  assert.deepEqual(
    harness.record.events.map(({ kind }) => kind),
    ["started", "isolated", "connected", "frozen", "woken", "ended"],
  );
});

test("a copy ends even if a daemon that it left behind holds its output open", {
  skip: process.platform !== "linux",
}, async (t) => {
  const { run } = await open(t);
  // The daemon is orphaned before the copy exits, and runs until its output is closed.
  const daemon = "touch {folder}/up; while echo tick; do sleep 0.1; done";
  const copy = await run(
    `(setsid sh -c '${daemon}' &); until [ -e {folder}/up ]; do sleep 0.01; done`,
  );
  await exited(copy);
  assert.deepEqual([copy.lastExit?.code, copy.failures], [0, 0]);
});

test("a copy keeps a limited amount of output", async (t) => {
  const { run } = await open(t);
  const many = await run("seq 0 10999");
  const long = await run("head -c 20000000 /dev/zero | tr '\\0' x | fold -w 50000");
  await Promise.all([exited(many), exited(long)]);
  assert.deepEqual(
    [many.droppedLines, many.lines.length, many.findLine(/^1000$/, 0)],
    [1000, 10_000, 1000],
  );
  assert.deepEqual([long.droppedLines, long.lines.length], [93, 307]);
});

test("signals reach children, even in a session of their own", {
  skip: process.platform !== "linux",
}, async (t) => {
  const { run } = await open(t);
  const copy = await run(
    "sleep 1000 & inside=$!; setsid sh -c 'echo $0 $1 $$; exec sleep 1000' $$ $inside & wait",
  );
  await until(() => copy.lines.length > 0);
  const [parent = 0, ...children] = (copy.lines[0]?.text ?? "").split(" ").map(Number);
  const [detached, ...others] = findDetachedDescendants(parent);
  assert.ok(detached !== undefined && stillExists(detached));
  assert.deepEqual(
    [detached.pid, others, stillExists({ ...detached, startTime: "0" })],
    [children[1], [], false],
  );
  const allIn = (states: string) =>
    until(() => children.every((pid) => states.includes(readState(pid))));
  copy.freeze();
  await allIn("T");
  copy.wake();
  await allIn("SR");
  const virtual = createVirtualClock();
  const gaveUp = waitUntilGone([detached], virtual).then(() => virtual.now());
  await virtual.advance(5000);
  assert.equal(await gaveUp, 3000);
  await copy.terminate();
  await allIn("Z");
  // How soon init reaps it is not under test.
  copy.orphans = [];
});

/** Returns a process's state letter. One that no longer exists counts as a zombie. */
function readState(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/stat`, "utf8").split(" ")[2] ?? "";
  } catch {
    return "Z";
  }
}
