import assert from "node:assert/strict";
import { test } from "node:test";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { createVirtualClock, settle } from "@leaderlab/clock";
import { createEtcd, type Etcd } from "@leaderlab/etcd-core";
import * as etcd from "@leaderlab/proto/etcd";
import {
  type Call,
  createRouter,
  type Implementation,
  implement,
  untilAborted,
} from "@leaderlab/rpc";
import type { Consensus } from "../../storage/consensus.ts";
import { standaloneConsensus } from "../../storage/standalone-consensus.ts";
import { createStore } from "../../storage/store.ts";
import { createKvService } from "./kv.ts";
import { withLeaderRules } from "./leader-rules.ts";
import { createWatchService } from "./watch.ts";

const key = Buffer.from("k");

/** Services on a member of several, whose place in the cluster the test decides. */
function member() {
  const clock = createVirtualClock();
  const core = createEtcd({ nowMs: 0 });
  const lone = standaloneConsensus(core, 1n);
  const position = { ...lone.position };
  const steps: string[] = [];
  const consensus: Consensus = {
    ...lone,
    isStandalone: false,
    position,
    confirmRead: () => void steps.push("confirmed"),
    write<T>(work: (each: Etcd) => T) {
      steps.push("proposed");
      return work(core);
    },
  };
  const ticker = { arm() {}, stop() {} };
  const store = createStore({
    core,
    consensus,
    clock,
    ticker,
    identity: { memberId: 1n, clusterId: 2n },
  });
  const streams: AbortSignal[] = [];
  const services: readonly Implementation[] = [
    createKvService(store, 1 << 20),
    createWatchService(store),
    implement(etcd.maintenance, {
      Status: () => ({}),
      async *Snapshot(_request, { signal }) {
        streams.push(signal);
        yield {};
        await untilAborted(signal);
      },
    }),
  ];
  const implementations = withLeaderRules(services, consensus, clock);
  const router = createRouter({ implementations, onFault: (error) => assert.fail(String(error)) });
  const leaving = new AbortController();
  const begin = (name: string, hasleader = "false") => {
    const endpoint =
      router.endpoints.find(({ method }) => method.name === name) ?? assert.fail(name);
    const { method } = endpoint;
    const metadata = (wanted: string) => (wanted === "hasleader" ? [hasleader] : []);
    const call: Call = { method, transport: "grpc", peer: "", signal: leaving.signal, metadata };
    return {
      endpoint,
      call,
      whole: (request: object) => method.decodeRequest(method.encodeRequest(request)),
    };
  };
  const ask = async (name: string, request: object = {}, hasleader?: string) => {
    const { endpoint, call, whole } = begin(name, hasleader);
    return router.answerUnary(endpoint, whole(request), call);
  };
  const snapshot = (hasleader?: string) => {
    const { endpoint, call } = begin("Snapshot", hasleader);
    return router.answerServerStream(endpoint, {}, call)[Symbol.asyncIterator]();
  };
  const watch = (requests: Iterable<etcd.WatchRequestInput>, hasleader?: string) => {
    const { endpoint, call, whole } = begin("Watch", hasleader);
    async function* decoded() {
      for (const request of requests) yield whole(request);
    }
    const responses = router.answerBidi(
      endpoint,
      decoded(),
      call,
    ) as AsyncIterable<etcd.WatchResponse>;
    return responses[Symbol.asyncIterator]();
  };
  return { clock, store, position, steps, streams, leaving, ask, snapshot, watch };
}

test("writes go through the log, and reads are confirmed unless all of them are serializable", async () => {
  const { ask, steps } = member();
  const [exact, stale] = [
    { request_range: { key } },
    { request_range: { key, serializable: true } },
  ];
  for (const [name, request, expected] of [
    ["Range", exact.request_range, ["confirmed"]],
    ["Range", stale.request_range, []],
    ["Txn", { success: [stale], failure: [stale] }, []],
    ["Txn", { success: [stale], failure: [exact] }, ["confirmed"]],
    ["Txn", { failure: [{ request_txn: { success: [{ request_put: { key } }] } }] }, ["proposed"]],
    ["Txn", { success: [{ request_delete_range: { key } }] }, ["proposed"]],
  ] as const) {
    await ask(name, request);
    assert.deepEqual(steps.splice(0), expected, JSON.stringify(request));
  }
});

test("a learner answers only status, snapshots and serializable reads", async () => {
  const { ask, snapshot, watch, position } = member();
  position.isLearner = true;
  await ask("Status");
  await ask("Range", { key, serializable: true });
  await snapshot().next();
  for (const call of [
    () => ask("Range", { key }),
    () => ask("Put", { key }),
    () => watch([]).next(),
  ]) {
    await assert.rejects(call, { message: "etcdserver: rpc not supported for learner" });
  }
});

test("without a leader only the calls that ask for one are refused", async () => {
  const { ask, snapshot, position } = member();
  await ask("Status", {}, "true");
  position.leaderId = 0n;
  await ask("Status");
  await assert.rejects(ask("Status", {}, "true"), { message: "etcdserver: no leader" });
  await assert.rejects(snapshot("true").next(), { message: "etcdserver: no leader" });
});

test("a stream that asks for a leader ends at the third check in a row without one", async () => {
  const { clock, snapshot, position, streams } = member();
  const stream = snapshot("true");
  await stream.next();
  const ended = assert.rejects(stream.next(), { message: "etcdserver: no leader" });
  for (const [leaderId, ms] of [
    [0n, 2000],
    [1n, 1000],
    [0n, 2999],
  ] as const) {
    position.leaderId = leaderId;
    await clock.advance(ms);
  }
  assert.equal(streams[0]?.aborted, false);
  await clock.advance(1);
  assert.equal(streams[0]?.aborted, true);
  await ended;
});

test("a stream whose client leaves stops checking for a leader", async () => {
  const { clock, snapshot, leaving } = member();
  const stream = snapshot("true");
  await stream.next();
  leaving.abort();
  assert.deepEqual([(await stream.next()).done, clock.pending], [true, 0]);
});

test("a stream that requires a leader retains no response, and closes its watchers when it is left", async () => {
  setFlagsFromString("--expose-gc");
  const collectGarbage = runInNewContext("gc") as () => void;
  const { store, watch } = member();
  const stream = watch([{ create_request: { key } }], "true");
  await stream.next();
  const responses: WeakRef<object>[] = [];
  for (let count = 0; count < 20; count++) {
    store.core.put({ key: "k", value: "" });
    responses.push(new WeakRef((await stream.next()).value));
  }
  await settle();
  collectGarbage();
  // The generators on the way may still hold the last few.
  assert.deepEqual(
    responses.slice(0, 10).filter((response) => response.deref()),
    [],
  );
  await stream.return?.();
  await settle();
  assert.equal(store.core.counts.watchStreams, 0);
});

test("a watch stream reads no requests while 1024 responses wait, and continues when one is taken", async () => {
  const { store, watch, leaving } = member();
  const stream = watch(Array.from({ length: 1030 }, () => ({ create_request: { key } })));
  await stream.next();
  await settle();
  assert.equal(store.core.counts.watchers, 1025);
  await stream.next();
  await settle();
  assert.equal(store.core.counts.watchers, 1026);
  leaving.abort();
  assert.equal((await stream.next()).done, true);
  assert.equal(store.core.counts.watchStreams, 0);
});

test("a watcher falls behind when 1024 responses wait, and catches up when all were taken", async () => {
  const { store, watch } = member();
  const stream = watch([{ create_request: { key } }]);
  await stream.next();
  const put = () => store.core.put({ key: "k", value: "" });
  for (let count = 0; count < 1030; count += 1) put();
  assert.deepEqual(store.watchTraffic, { queuedEvents: 1024, sentEvents: 0 });
  for (let count = 0; count < 1024; count += 1) await stream.next();
  assert.deepEqual(store.watchTraffic, { queuedEvents: 1024, sentEvents: 1024 });
  assert.equal((await stream.next()).value.events.length, 6);
  put();
  await stream.return?.();
  assert.deepEqual(store.watchTraffic, { queuedEvents: 1031, sentEvents: 1031 });
});
