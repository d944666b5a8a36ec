import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import {
  createHostClock,
  createScaledClock,
  createSeededRandom,
  createSystemRandom,
  createVirtualClock,
} from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import {
  contenderKey,
  contenderPrefix,
  createBackoff,
  Election,
  ElectionError,
  EtcdClientError,
  equalBytes,
  isCompacted,
  isLeaseNotFound,
  joinBytes,
  Mutex,
  observeLeader,
  openSession,
  orphanedSession,
  prefixEnd,
  resumeWatch,
  Session,
  toBytes,
  untilAvailable,
  withDeadline,
} from "@leaderlab/election";
import { createEtcd3Client } from "@leaderlab/election/etcd3";
import { runEtcd, StateFileError, silentLog, startEtcd } from "@leaderlab/etcd-server";

const clock = createRealClock();
const decode = (bytes: Uint8Array) => Buffer.from(bytes).toString();

async function connect(t: TestContext) {
  const etcd = await startEtcd({ clock: "virtual", log: silentLog });
  const client = createEtcd3Client({ endpoints: [new URL(etcd.endpoint).host], clock });
  const abort = new AbortController();
  t.after(async () => {
    abort.abort();
    client.close();
    await etcd.stop();
  });
  const open = () => openSession(client, { clock, ttlSeconds: 600, signal: abort.signal });
  return { etcd, client, open, signal: abort.signal };
}

test("an election hands over when the leader resigns", async (t) => {
  const { etcd, client, open, signal } = await connect(t);
  const [first, second] = [new Election(await open(), "job"), new Election(await open(), "job")];
  await first.campaign("a");
  const key = contenderKey(contenderPrefix("job"), first.session.lease);
  assert.equal(etcd.get(decode(key))?.value, "a");
  const leaders = observeLeader({ client, clock, name: "job", signal });
  assert.equal(decode((await leaders.next()).value.kv.value), "a");
  await first.resign();
  await second.campaign("b");
  await second.proclaim("c");
  assert.equal(decode((await first.leader()).kv.value), "c");
  await assert.rejects(first.proclaim("d"), ElectionError);
  assert.ok(first.session instanceof Session);
  await Promise.all([first.session.close(), second.session.close()]);
});

test("a mutex has one holder", async (t) => {
  const { client } = await connect(t);
  const create = async () => new Mutex(await orphanedSession(client, { clock, lease: 0n }), "lock");
  const [first, second] = [await create(), await create()];
  await first.lock();
  await assert.rejects(second.tryLock(), ElectionError);
  await first.unlock();
  await second.tryLock();
});

test("a watch delivers earlier writes, and errors are classified", async (t) => {
  const { etcd, client, signal } = await connect(t);
  const startRevision = etcd.put("a/1", "x");
  const range = { key: toBytes("a/"), rangeEnd: prefixEnd(toBytes("a/")) };
  for await (const { events } of resumeWatch({ client, clock, range, startRevision, signal })) {
    if (events.length > 0) break;
  }
  const revocation = client.revoke(7n, signal);
  await assert.rejects(revocation, (error) => isLeaseNotFound(error) && !isCompacted(error));
  assert.ok(equalBytes(joinBytes(toBytes("a"), toBytes("0")), range.rangeEnd));
});

test("calls are retried and time out", async () => {
  let attempts = 0;
  const result = await untilAvailable({ clock, repeatable: true }, async () => {
    attempts += 1;
    if (attempts === 1) throw new EtcdClientError("UNAVAILABLE", "no leader");
    return "done";
  });
  assert.deepEqual([result, attempts], ["done", 2]);
  const slow = withDeadline(clock, 1, (signal) => clock.sleep(3_600_000, signal));
  await assert.rejects(slow, { code: "DEADLINE_EXCEEDED" });
  await createBackoff(clock).wait();
});

test("clocks follow their base, and a seed repeats", async () => {
  const base = createVirtualClock(1000);
  const [host, scaled] = [createHostClock(base), createScaledClock(base)];
  scaled.setSpeed(2);
  await base.advance(500);
  assert.deepEqual([host.unixNow(), scaled.unixNow()], [1500, 2000]);
  assert.equal(createSeededRandom(1).nextUint32(), createSeededRandom(1).nextUint32());
  assert.equal(createSystemRandom().nextBytes(4).length, 4);
});

test("etcd runs from a command line, and rejects a corrupt state file", async () => {
  let output = "";
  const write = (text: string) => {
    output += text;
  };
  const host = { variables: {}, clock, random: createSystemRandom(), out: write, err: write };
  const exit = await runEtcd(["--version"], { ...host, untilSignal: async () => "SIGTERM" });
  assert.deepEqual(exit, { code: 0 });
  assert.match(output, /^etcd Version: 3\./);
  await assert.rejects(startEtcd({ stateFile: process.cwd() }), StateFileError);
});
