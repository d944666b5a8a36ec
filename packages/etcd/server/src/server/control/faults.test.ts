import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import type { MethodDefinition } from "@leaderlab/proto";
import * as etcd from "@leaderlab/proto/etcd";
import { embeddedEtcd, eventually } from "../../testing/embedded-etcd.ts";
import { type Fault, validateFault } from "./fault.ts";
import { createFaults } from "./faults.ts";

const { Put, Range } = etcd.kv.methods;
const { LeaseKeepAlive } = etcd.lease.methods;
const { Watch } = etcd.watch.methods;
const key = Buffer.from("k");

test("a refused request has no effect, over gRPC and JSON", async () => {
  await using lab = await embeddedEtcd();
  const words = { code: "UNAVAILABLE", text: "etcdserver: leader changed" } as const;
  const fault = lab.etcd.injectFault({ method: "Put", ...words, count: 2 });
  await assert.rejects(lab.client.unary(Put, { key }), {
    code: "UNAVAILABLE",
    message: "etcdserver: leader changed",
  });
  const body = JSON.stringify({ key: "aw==" });
  const reply = await fetch(`${lab.etcd.endpoint}/v3/kv/put`, { method: "POST", body });
  assert.deepEqual([reply.status, await reply.json()], [503, { code: 14, message: words.text }]);
  assert.deepEqual([fault.struck, fault.active, lab.etcd.faults], [2, false, []]);
  assert.equal(lab.etcd.get("k"), undefined);
  await lab.client.unary(Put, { key });
  assert.equal(lab.etcd.get("k")?.version, 1);
});

test("a fault ends with its scope, and affects only its method", async () => {
  await using lab = await embeddedEtcd();
  {
    using _ = lab.etcd.injectFault({ method: "KV/*", code: "INTERNAL" });
    await assert.rejects(lab.client.unary(Range, { key }), { message: "injected fault" });
    await lab.client.unary(etcd.lease.methods.LeaseLeases, {});
  }
  await lab.client.unary(Range, { key });
});

test("a put whose response is lost succeeds, and its client does not learn of it", async () => {
  await using lab = await embeddedEtcd();
  using fault = lab.etcd.injectFault({ method: "Put", at: "response", drop: true });
  const client = new AbortController();
  const put = lab.client.unary(Put, { key }, { signal: client.signal });
  await eventually(() => fault.struck === 1);
  assert.equal(lab.etcd.get("k")?.version, 1);
  client.abort();
  await assert.rejects(put, { code: "CANCELLED" });
});

test("held requests continue when the fault is undone", async () => {
  await using lab = await embeddedEtcd();
  const fault = lab.etcd.injectFault({ method: "Put", hang: true });
  const put = lab.client.unary(Put, { key });
  await eventually(() => fault.struck === 1);
  assert.equal(lab.etcd.get("k"), undefined);
  fault.undo();
  await put;
  assert.equal(lab.etcd.get("k")?.version, 1);
});

test("a server that stops releases what a fault holds", async () => {
  const lab = await embeddedEtcd();
  const fault = lab.etcd.injectFault({ hang: true });
  const put = lab.client.unary(Put, { key });
  const refused = assert.rejects(put, { code: "UNAVAILABLE" });
  await eventually(() => fault.struck === 1);
  await lab[Symbol.asyncDispose]();
  await refused;
});

test("a delay uses the server's time", async () => {
  await using lab = await embeddedEtcd({ clock: "virtual" });
  using fault = lab.etcd.injectFault({ method: "Put", delayMs: 1000 });
  const put = lab.client.unary(Put, { key });
  await eventually(() => fault.struck === 1);
  await lab.etcd.advance(999);
  assert.equal(lab.etcd.get("k"), undefined);
  await lab.etcd.advance(1);
  await put;
});

test("lost keep-alives let the lease expire; the stream stays open", async () => {
  await using lab = await embeddedEtcd({ clock: "virtual" });
  const { ID } = await lab.client.unary(etcd.lease.methods.LeaseGrant, { TTL: 5 });
  const stream = lab.client.bidi(LeaseKeepAlive);
  {
    using fault = lab.etcd.injectFault({ method: "LeaseKeepAlive", drop: true });
    await lab.etcd.advance("4s");
    stream.send({ ID });
    await eventually(() => fault.struck === 1);
    await lab.etcd.advance("1s");
  }
  assert.deepEqual(lab.etcd.leases(), []);
  stream.send({ ID });
  for await (const answer of stream) {
    assert.equal(answer.TTL, "0");
    break;
  }
});

test("a fault affects single messages of an existing watch", async () => {
  await using lab = await embeddedEtcd();
  const watch = lab.client.bidi(Watch);
  watch.send({ create_request: { key } });
  const events: string[] = [];
  for await (const { created, events: change } of watch) {
    if (created) {
      lab.etcd.injectFault({ method: "Watch", at: "response", drop: true, count: 1 });
      lab.etcd.put("k", "lost");
      lab.etcd.put("k", "seen");
    }
    events.push(...change.map(({ kv }) => String(kv?.value)));
    if (events.length > 0) break;
  }
  assert.deepEqual(events, ["seen"]);
});

test("the same seed affects the same messages", async () => {
  const strikes = async (seed: number) => {
    await using lab = await embeddedEtcd({ seed });
    using _ = lab.etcd.injectFault({ method: "Range", code: "UNAVAILABLE", rate: 0.5 });
    const outcomes: string[] = [];
    for (let round = 0; round < 32; round++) {
      const outcome = lab.client.unary(Range, { key });
      outcomes.push(
        await outcome.then(
          () => "-",
          () => "x",
        ),
      );
    }
    return outcomes.join("");
  };
  const first = await strikes(7);
  assert.equal(await strikes(7), first);
  assert.notEqual(await strikes(8), first);
  assert.match(first, /x.*-.*x/);
});

test("an invalid fault is refused with the reason", async () => {
  await using lab = await embeddedEtcd();
  const inject = (fault: object) => () => lab.etcd.injectFault(fault);
  assert.throws(inject({ method: "Putt", hang: true }), /no method is called Putt/);
  assert.throws(inject({}), /expected one of code, delayMs, hang and drop/);
  assert.throws(inject({ hang: true, drop: true }), /exclude each other/);
  assert.throws(inject({ code: "OK" }), /code OK is not one/);
  assert.throws(inject({ hang: true, text: "x" }), /text needs a code/);
  for (const rate of [0, 1.1, Number.NaN]) assert.throws(inject({ hang: true, rate }), /rate/);
  for (const count of [0, 1.5]) assert.throws(inject({ hang: true, count }), /count/);
  assert.throws(inject({ delayMs: -1 }), /delayMs/);
});

test("a fault's numbers are valid up to their limits", () => {
  const valid: readonly Fault[] = [
    { delayMs: 0 },
    { drop: true, rate: 1, count: 1 },
    { hang: true, delayMs: 1 },
  ];
  for (const fault of valid) assert.equal(validateFault(fault), undefined);
  const invalid: readonly Fault[] = [
    { delayMs: -1 },
    { delayMs: Number.NaN },
    { code: "OK" },
    { code: "NOPE" as never },
    { drop: true, text: "a" },
    ...[0, 1.5].flatMap((number) => [
      { drop: true, rate: number },
      { drop: true, count: number },
    ]),
  ];
  for (const fault of invalid) assert.ok(validateFault(fault), JSON.stringify(fault));
});

test("a client that leaves withdraws its held or delayed message", async () => {
  for (const fault of [{ hang: true }, { delayMs: 1 }]) {
    for (const isGoneBefore of [true, false]) {
      const method = Put as MethodDefinition;
      const faults = createFaults({
        clock: createVirtualClock(),
        random: createSeededRandom(1),
        methods: [method],
      });
      const injected = faults.inject({ ...fault, count: 1 });
      const leaving = new AbortController();
      if (isGoneBefore) leaving.abort();
      const call = {
        method,
        transport: "grpc",
        peer: "",
        signal: leaving.signal,
        metadata: () => [],
      } as const;
      const outcome = faults.interceptor(call)?.request?.({});
      leaving.abort();
      await assert.rejects(Promise.resolve(outcome), { code: "CANCELLED" });
      assert.deepEqual(
        [injected.active, faults.active, faults.interceptor(call)?.request?.({})],
        [false, [], "pass"],
      );
    }
  }
});

test("a fault reaches the response of a call that was already waiting", async () => {
  await using lab = await embeddedEtcd();
  const { LeaseGrant, LeaseRevoke } = etcd.lease.methods;
  const { Lock } = etcd.lock.methods;
  for (const ID of ["1", "2"]) await lab.client.unary(LeaseGrant, { ID, TTL: "60" });
  await lab.client.unary(Lock, { name: key, lease: "1" });
  const waiting = lab.client.unary(Lock, { name: key, lease: "2" });
  await eventually(() => lab.etcd.get("k/2") !== undefined);
  lab.etcd.injectFault({ method: "Lock", at: "response", code: "UNAVAILABLE" });
  await Promise.all([
    assert.rejects(waiting, { code: "UNAVAILABLE" }),
    lab.client.unary(LeaseRevoke, { ID: "1" }),
  ]);
});
