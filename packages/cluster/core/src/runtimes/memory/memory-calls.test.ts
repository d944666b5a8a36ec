import assert from "node:assert/strict";
import { test } from "node:test";
import { createHostClock, createVirtualClock } from "@leaderlab/clock";
import type { Toxic } from "@leaderlab/cluster-faults";
import type { Backend, LeaderTracker } from "@leaderlab/leader-proxy";
import * as lnd from "@leaderlab/proto/lnd";
import type { Call, Router } from "@leaderlab/rpc";
import { forkRandom } from "./fork-random.ts";
import type { ConnectionEnd } from "./memory-connection.ts";
import { MemoryNetwork } from "./memory-network.ts";
import { MemoryProxyListener } from "./memory-proxy-listener.ts";
import { createMemoryRpcClient } from "./memory-rpc-client.ts";
import { ServedConnection } from "./serve-router.ts";
import { StreamInbox } from "./stream-inbox.ts";
import { VirtualTime } from "./virtual-time.ts";

const hold: Toxic = { openJudge: () => () => "hold" };

/** A network without jitter, with a server at `server:1` whose part the test plays. */
function lab(latencyMs = 1) {
  const clock = createVirtualClock(undefined, { settle: "microtasks" });
  const network = new MemoryNetwork({ clock, seed: 1, speed: { latencyMs, jitterMs: 0 } });
  const hostOf = (name: string) => ({ name, clock: createHostClock(clock) });
  const [client, server] = [hostOf("client"), hostOf("server")];
  const received: unknown[] = [];
  const accepted: ConnectionEnd[] = [];
  const unlisten = network.listen("server:1", server, (end) => {
    accepted.push(end);
    end.onMessage = (message) => received.push(message);
    end.onClose = () => received.push("closed");
    end.onSyncRequest = (request) => ({ answers: request });
  });
  const addToxic = (toxic: Toxic, from = "client") =>
    network.addToxic({ link: { from, to: "server" }, direction: "both", toxic });
  const open = async (address = "server:1") => {
    let end: ConnectionEnd | undefined;
    network.dial(client, address, {
      onOpen: (opened) => {
        end = opened;
      },
      onRefused: () => {},
    });
    await clock.runUntil(() => end !== undefined, 1000);
    await clock.advance(0);
    return end as ConnectionEnd;
  };
  return { clock, network, hostOf, client, server, received, accepted, unlisten, addToxic, open };
}

test("a request is answered without latency only on a low-latency, idle, healthy connection", async () => {
  type Lab = ReturnType<typeof lab>;
  const cases: readonly (readonly [number, (one: Lab, end: ConnectionEnd) => unknown, boolean])[] =
    [
      [1, () => {}, true],
      [1.125, () => {}, false],
      [1, (_, end) => end.send({}), false],
      [1, ({ addToxic }) => addToxic({}), false],
      [1, ({ addToxic }) => addToxic({})(), true],
      [1, ({ server }) => server.clock.pause(), false],
      [1, ({ client }) => client.clock.pause(), true],
      [1, (_, end) => end.close(), false],
    ];
  for (const [latencyMs, prepare, isAnswered] of cases) {
    const one = lab(latencyMs);
    const end = await one.open();
    prepare(one, end);
    assert.deepEqual(
      end.trySendSync({ n: 1 }),
      isAnswered ? { answers: { n: 1 } } : undefined,
      `${prepare}`,
    );
  }
});

test("a message's size is 40 bytes of headers, its texts and bytes, and 2 for anything else", async () => {
  const { open, addToxic } = lab();
  const end = await open();
  const sizes: number[] = [];
  addToxic({ openJudge: () => (piece) => (sizes.push(piece.byteLength) > 0 ? "pass" : "hold") });
  for (const message of [
    {},
    { a: "text" },
    { a: [Buffer.alloc(9), 1, null] },
    { byteLength: 500 },
  ]) {
    end.send(message);
  }
  assert.deepEqual(sizes, [40, 44, 53, 540]);
});

test("a host with a fast clock receives nothing early", async () => {
  const { open, server, clock, received } = lab(100);
  const end = await open();
  server.clock.setDrift(500_000);
  end.send({});
  await clock.advance(99.99);
  assert.equal(received.length, 0);
  await clock.advance(0.02);
  assert.equal(received.length, 1);
});

test("a lost message leaves the connection open, and a verdict to reset breaks both sides", async () => {
  const { open, addToxic, clock, received } = lab();
  const end = await open();
  const verdicts = ["lose", "pass", "reset"] as const;
  let count = 0;
  addToxic({ openJudge: () => () => verdicts[count++] ?? "pass" });
  for (const n of [1, 2, 3, 4]) {
    end.send({ n });
    await clock.advance(5);
  }
  assert.deepEqual([received, end.isClosed, count], [[{ n: 2 }, "closed"], true, 3]);
});

test("an address has one listener, and an old one cannot end its successor", async () => {
  const { network, server, unlisten, open } = lab();
  const listen = () => network.listen("server:1", server, () => {});
  assert.throws(listen, { message: "server:1 is taken" });
  unlisten();
  listen();
  unlisten();
  assert.equal((await open()).peer, "server");
});

test("a refusal takes a round trip, also when the listener ends meanwhile; a cancelled dial is silent", async () => {
  const { network, client, clock, unlisten } = lab(10);
  const outcomes: string[] = [];
  const dial = (address: string) =>
    network.dial(client, address, {
      onOpen: () => outcomes.push(`${address} open`),
      onRefused: () => outcomes.push(`${address} refused at ${clock.now()}`),
    });
  for (const address of ["nowhere:1", "server:1"]) {
    dial(address)();
    dial(address);
  }
  unlisten();
  await clock.advance(100);
  assert.deepEqual(outcomes, ["nowhere:1 refused at 20", "server:1 refused at 20"]);
});

const { GetState, SubscribeState } = lnd.state.methods;

function rpcLab(address = "server:1") {
  const one = lab();
  const rpc = createMemoryRpcClient({
    host: one.client,
    dial: (outcome) => one.network.dial(one.client, address, outcome),
  });
  /** How a call fails, and when. */
  const failureOf = (call: Promise<unknown>) =>
    new VirtualTime(one.clock).finish(
      call.then(
        () => "no failure",
        (error: Error & { code: string }) => `${error.code} ${error.message} at ${one.clock.now()}`,
      ),
    );
  const cancels = async () => {
    await one.clock.advance(10);
    return one.received.filter(
      (message) => typeof message === "object" && "cancel" in (message ?? {}),
    );
  };
  return { ...one, rpc, failureOf, cancels };
}

test("a call to a node fails with gRPC's code for each way in which it can end", async () => {
  const refused = rpcLab("nowhere:1");
  assert.equal(
    await refused.failureOf(refused.rpc.unary(GetState, {})),
    "UNAVAILABLE No connection established at 2",
  );
  const cut = rpcLab();
  cut.addToxic(hold);
  assert.equal(
    await cut.failureOf(cut.rpc.unary(GetState, {})),
    "UNAVAILABLE No connection within 20 s at 20000",
  );
  type Lab = ReturnType<typeof rpcLab>;
  const rejection = { code: "NOT_FOUND", text: "no" };
  const cases: readonly (readonly [(one: Lab) => unknown, string])[] = [
    [() => {}, "DEADLINE_EXCEEDED Deadline exceeded at 50"],
    [({ rpc }) => rpc.close(), "CANCELLED Channel closed at 10"],
    [({ accepted }) => accepted[0]?.close(), "UNAVAILABLE Connection dropped at 11"],
    [({ accepted }) => accepted[0]?.send({ call: 0, refused: rejection }), "NOT_FOUND no at 11"],
    [
      ({ accepted }) => accepted[0]?.send({ call: 0, end: true }),
      "INTERNAL the call ended without a response at 11",
    ],
  ];
  for (const [happen, expected] of cases) {
    const one = rpcLab();
    one.clock.setTimer(10, () => void happen(one));
    const call = one.rpc.unary(GetState, {}, { deadline: one.clock.unixNow() + 50 });
    assert.equal(await one.failureOf(call), expected);
    await one.clock.advance(5);
    assert.equal(one.clock.pending, 0, expected);
  }
});

test("a closed client closes its connection and opens no other; a call that is aborted early is never sent", async () => {
  const { rpc, failureOf, clock, received } = rpcLab();
  const aborted = rpc.unary(GetState, {}, { signal: AbortSignal.abort() });
  assert.equal(await failureOf(aborted), "CANCELLED Cancelled on client at 0");
  await clock.advance(10);
  rpc.close();
  assert.equal(await failureOf(rpc.unary(GetState, {})), "CANCELLED Channel closed at 10");
  await clock.advance(10);
  assert.deepEqual(received, ["closed"]);
  const dialing = rpcLab();
  dialing.addToxic(hold);
  dialing.clock.setTimer(7, () => dialing.rpc.close());
  assert.equal(
    await dialing.failureOf(dialing.rpc.unary(GetState, {})),
    "CANCELLED Channel closed at 7",
  );
  assert.equal(dialing.clock.pending, 0);
});

test("a stream is cancelled at the server when its client aborts, and not when the server has ended it", async () => {
  const body = SubscribeState.encodeResponse({ state: "LOCKED" });
  const endings = [undefined, { end: true }, { refused: { code: "UNKNOWN", text: "" } }];
  for (const ending of endings) {
    const { rpc, clock, accepted, failureOf, cancels } = rpcLab();
    const leaving = new AbortController();
    clock.setTimer(10, () => {
      for (const reply of [{ call: 9, body }, { body }, { body }, ...(ending ? [ending] : [])]) {
        accepted[0]?.send({ call: 0, ...reply });
      }
    });
    clock.setTimer(20, () => leaving.abort());
    const states: unknown[] = [];
    const read = async () => {
      const stream = rpc.serverStream(SubscribeState, {}, { signal: leaving.signal });
      for await (const { state } of stream) states.push(state);
    };
    await failureOf(read());
    assert.deepEqual(states, ["LOCKED", "LOCKED"]);
    assert.deepEqual(await cancels(), ending === undefined ? [{ call: 0, cancel: true }] : []);
  }
});

/** A gate at `proxy:1` whose leader is at this address, and confirms that it leads after 50 ms. */
function gated(grpcAddress: string | undefined, isConfirmed = true) {
  const one = lab();
  const listeners = new Set<() => void>();
  const tracker = {
    leader: grpcAddress && ({ name: "server", grpcAddress } as Backend),
    confirm: () => one.clock.sleep(50).then(() => isConfirmed),
    onChange: (listener: () => void) =>
      listeners.add(listener) && (() => listeners.delete(listener)),
  } as unknown as LeaderTracker;
  const parts = { network: one.network, host: one.hostOf("proxy"), tracker };
  const gate = new MemoryProxyListener({ ...parts, address: "proxy:1", dialTimeoutMs: 200 });
  return { ...one, gate, listeners };
}

test("a gate holds a client's messages until the leader is confirmed, then forwards both ways", async () => {
  const { open, clock, received, accepted } = gated("server:1");
  const end = await open("proxy:1");
  const replies: object[] = [];
  end.onMessage = (message) => replies.push(message);
  end.send({ n: 1 });
  await clock.advance(40);
  assert.equal(received.length, 0);
  await clock.advance(20);
  end.send({ n: 2 });
  accepted[0]?.send({ n: 3 });
  await clock.advance(5);
  assert.deepEqual([received, replies, clock.pending], [[{ n: 1 }, { n: 2 }], [{ n: 3 }], 0]);
});

test("a gate cuts a client when there is no leader, or it refuses, is silent or no longer leads", async () => {
  const cases = [
    [gated(undefined), 1],
    [gated("nowhere:1"), 3],
    [gated("server:1", false), 53],
    [gated("server:1"), 201],
  ] as const;
  const undo = cases[3][0].addToxic(hold, "proxy");
  for (const [{ open, clock }, afterMs] of cases) {
    const end = await open("proxy:1");
    const openedMs = clock.now();
    await clock.runUntil(() => end.isClosed, 1000);
    assert.equal(clock.now() - openedMs, afterMs);
    await clock.advance(5);
    assert.equal(clock.pending, 0);
  }
  undo();
  await cases[3][0].clock.advance(10);
  assert.deepEqual(cases[3][0].accepted, []);
});

test("both sides of a route end with either side, with a change of leader, and with the gate", async () => {
  const endings: readonly ((one: ReturnType<typeof gated>, end: ConnectionEnd) => void)[] = [
    (_, end) => end.close(),
    ({ accepted }) => accepted[0]?.close(),
    ({ listeners }) => [...listeners][0]?.(),
    ({ gate }) => gate.stop(),
  ];
  for (const finish of endings) {
    const one = gated("server:1");
    const end = await one.open("proxy:1");
    await one.clock.advance(100);
    finish(one, end);
    await one.clock.advance(10);
    assert.deepEqual([end.isClosed, one.accepted[0]?.isClosed], [true, true], `${finish}`);
    one.gate.stop();
    assert.equal(one.listeners.size, 0);
    await assert.rejects(one.open("proxy:1"));
  }
});

test("a gate holds 1,000 messages of a client, and cuts it at the next", async () => {
  for (const [count, forwarded] of [
    [1000, 1000],
    [1001, 0],
  ] as const) {
    const { open, clock, received } = gated("server:1");
    const end = await open("proxy:1");
    for (let n = 0; n < count; n++) end.send({ n });
    await clock.advance(100);
    assert.deepEqual(
      [received.filter((one) => one !== "closed").length, end.isClosed],
      [forwarded, forwarded === 0],
    );
  }
});

test("an inbox gives its messages before its first error; an abort drops them", async () => {
  let left = 0;
  const inbox = new StreamInbox<number>(() => left++);
  inbox.push(1);
  inbox.fail(new Error("first"));
  inbox.push(2);
  inbox.fail(new Error("second"));
  assert.deepEqual(await inbox.next(), { done: false, value: 1 });
  await assert.rejects(inbox.next(), { message: "first" });
  assert.deepEqual([await inbox.return(), left], [{ done: true, value: undefined }, 0]);
  const open = new StreamInbox<number>(() => left++);
  open.push(1);
  await open.return();
  await assert.rejects(open.next(), { message: "the reader canceled the stream" });
  assert.equal(left, 1);
});

test("virtual time steps to the next timer, and finishes work of up to an hour", async () => {
  const clock = createVirtualClock();
  const time = new VirtualTime(clock);
  void clock.sleep(7);
  await time.step();
  assert.equal(clock.now(), 7);
  const advancing = time.advance(10);
  await time.finish(clock.sleep(25));
  await advancing;
  assert.equal(clock.now(), 32);
  await time.finish(clock.sleep(3_600_000));
  await assert.rejects(time.finish(clock.sleep(3_600_001)), /did not hold/);
});

test("each seed and purpose has its own randomness, which repeats", () => {
  const first = (seed: number, purpose: string) => forkRandom(seed, purpose).nextUint32();
  assert.equal(new Set([first(1, "a"), first(1, "a"), first(2, "a"), first(1, "b")]).size, 3);
});

test("a node's call ends when its client cancels it or is gone, and others continue until then", async () => {
  const { open, accepted, clock } = lab();
  const end = await open();
  const calls: Call[] = [];
  const router = {
    endpoints: [{ method: GetState }],
    answerUnary: (_endpoint: unknown, _request: unknown, call: Call) =>
      new Promise(() => calls.push(call)),
  } as unknown as Router;
  let endings = 0;
  new ServedConnection(router, accepted[0] as ConnectionEnd, () => endings++);
  const request = { path: GetState.path, body: Buffer.alloc(0), metadata: { macaroon: "m" } };
  for (const call of [0, 1]) end.send({ call, ...request });
  end.send({ call: 0, cancel: true });
  const ended = async () => {
    await clock.advance(5);
    return [...calls.map(({ signal }) => signal.aborted), endings];
  };
  assert.deepEqual(await ended(), [true, false, 0]);
  end.close();
  assert.deepEqual(await ended(), [true, true, 1]);
  assert.deepEqual([calls[0]?.metadata("macaroon"), calls[0]?.metadata("other")], [["m"], []]);
});
