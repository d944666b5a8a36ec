import assert from "node:assert/strict";
import { test } from "node:test";
import { openSession, orphanedSession } from "./session.ts";
import { createLab } from "./testing/lab.ts";

test("a session requests a lease of its TTL, and of 60 s when that is 0 or negative", async () => {
  const lab = createLab();
  for (const ttlSeconds of [7, 0, -1]) await lab.join("node", { ttlSeconds });
  const asked = lab.etcd.requests("grant").map((call) => call.request);
  assert.deepEqual(asked, [7, 60, 60]);
});

test("a session may adopt a lease and then grants none", async () => {
  const lab = createLab();
  const first = await lab.join("before", { ttlSeconds: 9 });
  await first.orphan();
  const second = await lab.join("after", { lease: first.lease });
  await lab.clock.advance(20_000);
  assert.equal(second.lease, first.lease);
  assert.equal(second.signal.aborted, false);
  assert.equal(lab.etcd.requests("grant", "after").length, 0);
});

test("an adopted lease that does not exist ends the session at once", async () => {
  const lab = createLab();
  const session = await lab.join("node", { lease: 42n });
  await lab.settle();
  assert.equal(await session.done, "expired");
});

test("an orphaned session has a lease and does not keep it alive", async () => {
  const lab = createLab();
  const client = lab.etcd.connect("node");
  const { clock } = lab;
  const session = await orphanedSession(client, { clock });
  assert.deepEqual(lab.etcd.requests("grant")[0]?.request, 60);
  const adopting = await orphanedSession(client, { clock, lease: session.lease });
  assert.equal(adopting.lease, session.lease);
  assert.equal(lab.etcd.requests("grant").length, 1);
  await clock.advance(59_000);
  assert.equal(lab.etcd.renew(session.lease), 60);
  await clock.advance(61_000);
  assert.equal(lab.etcd.renew(session.lease), 0);
});

test("opening waits for an etcd that is away, however long", async () => {
  const lab = createLab();
  const client = lab.etcd.connect();
  lab.etcd.stop();
  const opening = openSession(client, { clock: lab.clock, ttlSeconds: 5 });
  await lab.clock.advance(600_000);
  lab.etcd.start();
  await lab.clock.advance(500);
  assert.equal((await opening).signal.aborted, false);
});

test("opening can be aborted, with the signal's reason", async () => {
  const lab = createLab();
  const client = lab.etcd.connect();
  const stop = new AbortController();
  lab.etcd.stop();
  const opening = openSession(client, { clock: lab.clock, signal: stop.signal });
  await lab.clock.advance(5000);
  stop.abort(new Error("context canceled"));
  await assert.rejects(opening, /context canceled/);
  assert.equal(lab.clock.pending, 0);
});

test("closing revokes the lease; orphaning leaves it to expire", async () => {
  const lab = createLab();
  const closed = await lab.join("closed");
  const orphaned = await lab.join("orphaned");
  await closed.close();
  await orphaned.orphan();
  assert.equal(lab.etcd.renew(closed.lease), 0);
  assert.equal(lab.etcd.renew(orphaned.lease), 5);
  assert.equal(await closed.done, "stopped");
  await lab.clock.advance(5000);
  assert.equal(lab.etcd.renew(orphaned.lease), 0);
});

test("closing a session whose lease is gone fails with etcd's text; disposing of it does not", async () => {
  const lab = createLab();
  const session = await lab.join("node");
  lab.etcd.revoke(session.lease);
  await assert.rejects(session.close(), {
    code: "NOT_FOUND",
    message: "etcdserver: requested lease not found",
  });
  await session[Symbol.asyncDispose]();
});

test("closing while etcd is away stops trying after one TTL", async () => {
  const lab = createLab();
  const session = await lab.join("node");
  lab.etcd.stop();
  const closing = assert.rejects(session.close(), { message: "context deadline exceeded" });
  await lab.clock.advance(5000);
  await closing;
});

test("the end of a session names the error of its stream", async () => {
  const lab = createLab();
  const session = await lab.join("node");
  await lab.settle();
  session.client.setLink("refused");
  await lab.clock.advance(6000);
  const { cause } = session.signal.reason as Error;
  assert.match(String(cause), /connection refused/);
});

test("the deadline moves with every response", async () => {
  const lab = createLab();
  const session = await lab.join("node");
  await lab.clock.advance(4500);
  assert.equal(session.deadlineMs, 9000);
});

test("the deadline counts from the request, however late its response is", async () => {
  const lab = createLab();
  lab.etcd.keepAliveDelayMs = 1800;
  const session = await lab.join("node", { ttlSeconds: 9 });
  const deadlines = [];
  // Requests are sent at 0, 500, 1000 and 1500 ms, before the first response arrives.
  for (const stepMs of [1800, 500, 500, 500]) {
    await lab.clock.advance(stepMs);
    deadlines.push(session.deadlineMs);
  }
  assert.deepEqual(deadlines, [9000, 9500, 10_000, 10_500]);
  assert.equal(session.keepAliveDeadlineMs, 3300 + 9000);
});

test("before the first response, the deadline counts from the request for the lease", async () => {
  const lab = createLab();
  lab.etcd.keepAlivesToDrop = 1000;
  const client = lab.etcd.connect();
  const grant = client.grant.bind(client);
  client.grant = (ttlSeconds) => grant(ttlSeconds).finally(() => lab.clock.sleep(700));
  const opening = openSession(client, { clock: lab.clock, ttlSeconds: 3 });
  await lab.clock.advance(700);
  assert.equal((await opening).deadlineMs, 3000);
});

test("an adopted lease has no time left until its first renewal", async () => {
  const lab = createLab();
  const first = await lab.join("before");
  await first.orphan();
  await lab.clock.advance(4000);
  lab.etcd.keepAliveDelayMs = 300;
  const second = await lab.join("after", { lease: first.lease });
  assert.equal(second.deadlineMs, 4000);
  await lab.clock.advance(300);
  assert.equal(second.deadlineMs, 9000);
});

test("requests that were lost with their stream do not hold the deadline back", async () => {
  const lab = createLab();
  const session = await lab.join("node");
  await lab.settle();
  lab.etcd.keepAlivesToDrop = 2;
  await lab.clock.advance(2600);
  session.client.breakStreams();
  await lab.clock.advance(500);
  assert.equal(session.deadlineMs, 3100 + 5000);
});

test("sends that are coalesced while the stream opens count as one request", async () => {
  const lab = createLab();
  const client = lab.etcd.connect();
  const keepAlive = client.keepAlive.bind(client);
  client.keepAlive = (lease, signal) => {
    const stream = keepAlive(lease, signal);
    const isOpen = () => lab.clock.now() >= 1200;
    lab.clock.setTimer(1200, () => stream.send());
    return {
      get isOpen() {
        return isOpen();
      },
      send: () => void (isOpen() && stream.send()),
      [Symbol.asyncIterator]: () => stream[Symbol.asyncIterator](),
    };
  };
  const session = await openSession(client, { clock: lab.clock, ttlSeconds: 5 });
  await lab.clock.advance(1200);
  assert.equal(session.deadlineMs, 1000 + 5000);
  await lab.clock.advance(1800);
  assert.equal(session.deadlineMs, 3000 + 5000);
});

test("the deadline has passed once the lease is known to be gone, or is being revoked", async () => {
  const lab = createLab();
  const [revoked, closed, orphaned] = [
    await lab.join("a"),
    await lab.join("b"),
    await lab.join("c"),
  ];
  await lab.clock.advance(1000);
  lab.etcd.revoke(revoked.lease);
  const closing = closed.close();
  assert.equal(closed.deadlineMs, 1000);
  await Promise.all([closing, orphaned.orphan(), lab.clock.advance(1000)]);
  assert.deepEqual([revoked.deadlineMs, orphaned.deadlineMs], [2000, 5000]);
});
