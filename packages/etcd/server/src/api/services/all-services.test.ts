import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { EtcdClientError } from "@leaderlab/election-core";
import * as etcd from "@leaderlab/proto/etcd";
import { callOutcome, embeddedEtcd, eventually } from "../../testing/embedded-etcd.ts";
import { createSizeCheck } from "./request-size.ts";
import { withUnknownStatus } from "./unknown-status.ts";

const { Put, Range, DeleteRange, Txn } = etcd.kv.methods;
const { Alarm, Status, Downgrade, MoveLeader, Snapshot } = etcd.maintenance.methods;
const key = Buffer.from("k");
const tooLarge = "INVALID_ARGUMENT etcdserver: request is too large";
const start = (options = {}) => embeddedEtcd({ clock: "virtual", ...options });

test("a raft entry may be exactly as large as the limit, with an id of 9 or 10 bytes", () => {
  // A header of 4 bytes and the id, then a tag, the length of the request and the request.
  for (const [memberId, requestBytes, entryBytes] of [
    [0x7fffn, 127, 4 + 9 + 1 + 1 + 127],
    [0x8000n, 127, 4 + 10 + 1 + 1 + 127],
    [1n, 128, 4 + 9 + 1 + 2 + 128],
    [1n, 16_383, 4 + 9 + 1 + 2 + 16_383],
    [1n, 16_384, 4 + 9 + 1 + 3 + 16_384],
  ] as const) {
    const check = (limit: number) => () =>
      createSizeCheck(limit, memberId)(requestBytes, () => requestBytes);
    assert.doesNotThrow(check(entryBytes));
    assert.throws(check(entryBytes - 1), /request is too large/);
  }
  createSizeCheck(1 << 20, 1n)(100, () => assert.fail("a small request is not encoded"));
});

test("the request limit applies to every kind of write, and not to reads or invalid puts", async () => {
  await using server = await start({ maxRequestBytes: 10_000 });
  const { client } = server;
  const large = Buffer.alloc(10_000, 1);
  const [put, read] = [{ request_put: { key } }, { request_range: { key: large } }];
  const txn = (request: etcd.TxnRequestInput) => callOutcome(client.unary(Txn, request));
  const writes = [
    callOutcome(client.unary(DeleteRange, { key, range_end: large })),
    callOutcome(client.unary(etcd.auth.methods.RoleAdd, { name: "r".repeat(10_000) })),
    txn({ success: [{ request_put: { key, value: large } }] }),
    txn({ failure: [{ request_delete_range: { key: large } }] }),
    txn({ success: [{ request_txn: { failure: [put, read] } }] }),
    txn({ compare: [{ key, target: "VALUE", value: large }], success: [put] }),
    // A nested transaction goes through the log even if it only reads.
    txn({ success: [{ request_txn: { success: [read] } }] }),
  ];
  assert.deepEqual(
    await Promise.all(writes),
    writes.map(() => tooLarge),
  );
  assert.equal(await txn({ success: [read, read] }), "OK");
  await assert.rejects(client.unary(Put, { value: large }), /key is not provided/);
  await assert.rejects(
    client.unary(Put, { key, value: large, ignore_value: true }),
    /value is provided/,
  );
  const limit = 10_000 + 512 * 1024;
  await assert.rejects(client.unary(Range, { key: Buffer.alloc(limit) }), {
    message: `grpc: received message larger than max (${limit + 4} vs. ${limit})`,
  });
});

test("a record has the same fields over gRPC and as JSON, and a transaction compares each of them", async () => {
  await using server = await start();
  const { client } = server;
  await client.unary(etcd.lease.methods.LeaseGrant, { ID: 1, TTL: 60 });
  await client.unary(Put, { key: Buffer.from("free") });
  for (const value of ["a", "v"])
    await client.unary(Put, { key, value: Buffer.from(value), lease: 1 });
  const numbers = { create_revision: "3", mod_revision: "4", version: "2", lease: "1" };
  assert.deepEqual((await client.unary(Range, { key })).kvs, [
    { key, value: Buffer.from("v"), ...numbers },
  ]);
  const reply = await fetch(`${server.etcd.endpoint}/v3/kv/range`, {
    method: "POST",
    body: '{"key":"AA==","range_end":"AA=="}',
  });
  assert.deepEqual(JSON.parse(await reply.text()).kvs, [
    { key: btoa("free"), create_revision: "2", mod_revision: "2", version: "1" },
    { key: btoa("k"), value: btoa("v"), ...numbers },
  ]);
  for (const [target, operand] of [
    ["CREATE", { create_revision: 3 }],
    ["MOD", { mod_revision: 4 }],
    ["VERSION", { version: 2 }],
    ["LEASE", { lease: 1 }],
    ["VALUE", { value: Buffer.from("v") }],
  ] as const) {
    const holds = async (compare: object) =>
      (await client.unary(Txn, { compare: [{ key, target, ...compare }] })).succeeded;
    assert.deepEqual(
      [await holds(operand), await holds({}), await holds({ result: "GREATER" })],
      [true, false, true],
    );
  }
  const { responses } = await client.unary(Txn, {
    success: [
      { request_txn: { success: [{ request_range: { key } }] } },
      { request_delete_range: { key } },
    ],
  });
  assert.deepEqual(
    responses.map(({ response }) => response),
    ["response_txn", "response_delete_range"],
  );
});

test("a watch stream reports puts and deletions, its progress on request, and a cancelled watcher", async () => {
  await using server = await start();
  const stream = server.client.bidi(etcd.watch.methods.Watch);
  const responses = stream[Symbol.asyncIterator]();
  const next = async (): Promise<etcd.WatchResponse> => (await responses.next()).value;
  stream.send({ create_request: { key, watch_id: 7 } });
  assert.equal((await next()).created, true);
  server.etcd.put("k", "v");
  assert.deepEqual([server.etcd.delete("k"), server.etcd.delete("k")], [true, false]);
  const events = [...(await next()).events, ...(await next()).events];
  assert.deepEqual(
    events.map(({ type, kv }) => `${type} ${kv?.value}`),
    ["PUT v", "DELETE "],
  );
  stream.send({ progress_request: {} });
  const progress = await next();
  assert.deepEqual([progress.watch_id, progress.header?.revision], ["-1", "3"]);
  stream.send({ cancel_request: { watch_id: 7 } });
  assert.deepEqual([(await next()).canceled, server.etcd.watchers()], [true, []]);
  await responses.return?.();
  await eventually(() => server.etcd.core.counts.watchStreams === 0);
});

test("an undecodable request ends a watch stream and its watchers", async () => {
  await using server = await start();
  const { Watch } = etcd.watch.methods;
  const truncated: typeof Watch = { ...Watch, encodeRequest: () => Buffer.from([10, 9]) };
  const stream = server.client.bidi(truncated);
  stream.send({});
  await assert.rejects(stream[Symbol.asyncIterator]().next(), /failed to unmarshal/);
  await eventually(() => server.etcd.core.counts.watchStreams === 0);
});

test("alarms are listed by name or number, and are the errors of the status", async () => {
  await using server = await start();
  const { client } = server;
  const errors = async () => (await client.unary(Status, {})).errors;
  assert.deepEqual(await errors(), []);
  for (const [memberID, alarm, text] of [
    ["1", "NOSPACE", "memberID:1 alarm:NOSPACE "],
    ["0", "CORRUPT", "alarm:CORRUPT "],
    ["2", 7 as never, "memberID:2 alarm:7 "],
  ] as const) {
    const { alarms } = await client.unary(Alarm, { action: "ACTIVATE", memberID, alarm });
    assert.deepEqual([alarms, await errors()], [[{ memberID, alarm }], [text]]);
    await client.unary(Alarm, { action: "DEACTIVATE", memberID, alarm });
  }
  await assert.rejects(client.unary(Alarm, { action: 9 as never }), { code: "INVALID_ARGUMENT" });
});

test("a downgrade is validated, enabled and cancelled, and shows in the status", async () => {
  await using server = await start();
  const { client } = server;
  const state = async () => {
    const { downgradeInfo } = await client.unary(Status, {});
    const piece = await client.serverStream(Snapshot, {})[Symbol.asyncIterator]().next();
    return [downgradeInfo?.enabled, downgradeInfo?.targetVersion, piece.value.version];
  };
  await assert.rejects(
    client.unary(Downgrade, { action: "VALIDATE", version: "3.4" }),
    /invalid downgrade target/,
  );
  assert.equal(
    (await client.unary(Downgrade, { action: "VALIDATE", version: "3.5" })).version,
    "3.6",
  );
  assert.deepEqual(await state(), [false, "", "3.6.0"]);
  await client.unary(Downgrade, { action: "ENABLE", version: "3.5" });
  // The cluster lowers its version a few seconds later; a storage of 3.5 does not name it.
  await server.etcd.advance("10s");
  assert.deepEqual(await state(), [true, "3.5.0", ""]);
  await client.unary(Downgrade, { action: "CANCEL" });
  assert.equal((await state())[0], false);
  await assert.rejects(client.unary(Downgrade, { action: 9 as never }), /unknown method/);
});

test("a lone member leads in term 2, takes learners, and refuses a second voter", async () => {
  await using server = await start();
  const { client } = server;
  const { MemberAdd, MemberUpdate, MemberRemove } = etcd.cluster.methods;
  const { leader, raftTerm, raftIndex, isLearner } = await client.unary(Status, {});
  assert.deepEqual([raftTerm, raftIndex, isLearner], ["2", "4", false]);
  await client.unary(MoveLeader, { targetID: leader });
  await assert.rejects(client.unary(MoveLeader, { targetID: 1 }), /bad leader transferee/);
  const peerURLs = ["http://lab:1"];
  await assert.rejects(client.unary(MemberAdd, { peerURLs }), { code: "UNIMPLEMENTED" });
  const { member, members } = await client.unary(MemberAdd, { peerURLs, isLearner: true });
  assert.deepEqual([member?.isLearner, members.length], [true, 2]);
  // An id depends on the URLs and the second.
  await server.etcd.advance("1s");
  await assert.rejects(client.unary(MemberAdd, { peerURLs }), /Peer URLs already exists/);
  const update = (ID = "") =>
    callOutcome(client.unary(MemberUpdate, { ID, peerURLs: ["nonsense"] }));
  assert.match(await update(member?.ID), /URLs are invalid/);
  assert.match(await update("1"), /member not found/);
  assert.equal(await update(leader), "OK");
  assert.equal((await client.unary(MemberRemove, { ID: member?.ID ?? "" })).members.length, 1);
});

test("a leader proclaims, is observed and resigns, and a lock is held until it is unlocked", async () => {
  await using server = await start();
  const { client } = server;
  const { Campaign, Proclaim, Leader, Observe, Resign } = etcd.election.methods;
  const { ID: lease } = await client.unary(etcd.lease.methods.LeaseGrant, { TTL: 60 });
  const name = key;
  const { leader } = await client.unary(Campaign, { name, lease, value: Buffer.from("first") });
  assert.ok(leader);
  await client.unary(Proclaim, { leader, value: Buffer.from("second") });
  const observed = await client.serverStream(Observe, { name })[Symbol.asyncIterator]().next();
  assert.equal(String(observed.value.kv.value), "second");
  await client.unary(Resign, { leader });
  assert.equal(await callOutcome(client.unary(Leader, { name })), "UNKNOWN election: no leader");
  assert.equal(
    await callOutcome(client.unary(Resign, {})),
    'UNKNOWN "leader" field must be provided',
  );
  const held = await client.unary(etcd.lock.methods.Lock, { name, lease });
  assert.equal(server.etcd.list("k/").length, 1);
  await client.unary(etcd.lock.methods.Unlock, { key: held.key });
  assert.deepEqual(server.etcd.list("k/"), []);
});

test("errors of the server's own client lose their code, except an exceeded deadline", async () => {
  const passed = (code: EtcdClientError["code"]) =>
    callOutcome(withUnknownStatus(() => Promise.reject(new EtcdClientError(code, "text"))));
  assert.deepEqual(
    [await passed("NOT_FOUND"), await passed("DEADLINE_EXCEEDED")],
    ["UNKNOWN text", "DEADLINE_EXCEEDED text"],
  );
});

test("the health service knows only the whole server", async () => {
  await using server = await start();
  const { Check, Watch } = etcd.health.methods;
  assert.equal((await server.client.unary(Check, {})).status, "SERVING");
  assert.equal(
    await callOutcome(server.client.unary(Check, { service: "kv" })),
    "NOT_FOUND unknown service",
  );
  for (const [service, status] of [
    ["", "SERVING"],
    ["kv", "SERVICE_UNKNOWN"],
  ] as const) {
    const first = await server.client
      .serverStream(Watch, { service })
      [Symbol.asyncIterator]()
      .next();
    assert.deepEqual(first.value, { status });
  }
});

test("the limits of startEtcd apply, and have etcd's defaults", async () => {
  const grant = { TTL: 1 };
  await using usual = await start();
  const put = (bytes: number) =>
    callOutcome(usual.client.unary(Put, { key, value: Buffer.alloc(bytes) }));
  assert.deepEqual([await put(1.5 * 2 ** 20 - 100), await put(1.5 * 2 ** 20)], ["OK", tooLarge]);
  const leases = [
    await usual.client.unary(etcd.lease.methods.LeaseGrant, grant),
    await usual.client.unary(etcd.lease.methods.LeaseGrant, grant),
  ];
  assert.deepEqual([leases[0]?.TTL, leases[0]?.ID === leases[1]?.ID], ["2", false]);

  await using limited = await start({
    quotaBytes: 1_000_000,
    minLeaseTtlSeconds: 7,
    maxLearners: 0,
    watchProgressIntervalMs: 1000,
  });
  const { client } = limited;
  assert.equal((await client.unary(Status, {})).dbSizeQuota, "1000000");
  assert.equal((await client.unary(etcd.lease.methods.LeaseGrant, grant)).TTL, "7");
  await assert.rejects(
    client.unary(etcd.cluster.methods.MemberAdd, { peerURLs: ["http://lab:1"], isLearner: true }),
    /too many learner/,
  );
  const { members } = await client.unary(etcd.cluster.methods.MemberList, {});
  assert.deepEqual(
    members.map(({ isLearner }) => isLearner),
    [false],
  );
  const stream = client.bidi(etcd.watch.methods.Watch);
  stream.send({ create_request: { key, progress_notify: true } });
  const responses = stream[Symbol.asyncIterator]();
  await responses.next();
  await limited.etcd.advance("2s");
  assert.deepEqual((await responses.next()).value.events, []);
});

test("options that are objects cause no warning, and a stopped server leaves no timer on its clock", async (t) => {
  const warning = t.mock.method(process, "emitWarning", () => {});
  const clock = createVirtualClock();
  await using server = await start({
    clock,
    random: createSeededRandom(1),
    autoCompaction: { mode: "revision", revisions: 1 },
  });
  assert.equal(warning.mock.callCount(), 0);
  await server.client.unary(etcd.lease.methods.LeaseGrant, { TTL: 60 });
  await server.etcd.stop();
  assert.equal(clock.pending, 0);
});
