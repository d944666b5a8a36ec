import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import { createServer as createHttp2Server, type ServerHttp2Stream } from "node:http2";
import type { AddressInfo, Socket } from "node:net";
import { type TestContext, test } from "node:test";
import { listenOn } from "@leaderlab/check-held-nodes";
import { ConcurrencyLimit } from "@leaderlab/check-shell";
import { createVirtualClock } from "@leaderlab/clock";
import { findLeader } from "@leaderlab/cluster-core";
import { startMemoryCluster } from "@leaderlab/cluster-core/memory";
import { findFreePort } from "@leaderlab/rpc/ports";
import {
  defaultRestartMs,
  type LabScenario,
  type LabScenarioName,
  labScenarios,
} from "./lab-scenarios.ts";
import { detectTls, isListening } from "./proxy-endpoints.ts";
import type { ProxyLab } from "./proxy-lab.ts";
import { labColor, type RequestResult, requestGetInfo } from "./requests.ts";
import { stateStreams } from "./streams.ts";
import { supervise } from "./supervise.ts";
import { TrafficRecorder } from "./traffic-recorder.ts";

/** Plays a scenario on a supervised cluster in memory, and returns what happened to its nodes. */
async function play(name: LabScenarioName, nodes = 2) {
  await using cluster = await startMemoryCluster({
    runtime: "memory",
    seed: 1,
    nodes,
    ttl: 5,
    lndFlags: () => ["--healthcheck.leader.interval=2s", "--healthcheck.leader.timeout=10s"],
    hosts: () => ({ labEnvironment: { startsQuickly: () => true } }),
  });
  const { clock, timeline } = cluster;
  await cluster.time.advance(2000);
  const scenario: LabScenario = labScenarios[name];
  const supervisor = supervise(cluster, clock, () => scenario.restartMs ?? defaultRestartMs);
  const awaited: string[] = [];
  const until: TrafficRecorder["until"] = async (matches, { count = 1 }) => {
    const nodes = [undefined, "lnd-1", "lnd-2"].filter((node) =>
      matches({ node, fromMs: clock.now() } as RequestResult),
    );
    return awaited.push(`${count} from ${nodes}`) > 0;
  };
  const streams = [{ messageCount: 1, endedMs: name === "freeze" ? undefined : 1 }];
  const observation = { until, streams, sendNow() {} } as unknown as TrafficRecorder;
  const lab = { cluster, clock } as ProxyLab;
  let afterSeq = 0;
  for (const step of scenario.follows ? [labScenarios[scenario.follows], scenario] : [scenario]) {
    afterSeq = timeline.events.at(-1)?.seq ?? 0;
    const leader = findLeader(cluster) ?? assert.fail("no node leads");
    await cluster.finish(step.run({ lab, observation, leader, afterSeq }));
  }
  await supervisor.stop();
  const events = timeline.events.flatMap((event) => {
    if (event.seq <= afterSeq) return [];
    if (event.kind === "adminAction") return { text: "revoked", atMs: event.unixMs };
    const isShown = /^(exited|killed|paused|resumed|elected|queued)$/.test(event.kind);
    if (!isShown || !("node" in event)) return [];
    return { text: `${event.node.at(-1)} ${event.kind}`, atMs: event.unixMs };
  });
  return { story: events.map(({ text }) => text).join(", "), events, awaited };
}

test("each scenario replaces the leader, and ends once the old one is back and only the new one responds", async () => {
  for (const [name, expected] of [
    ["graceful", "1 exited, 2 elected, 1 queued"],
    ["kill", "1 killed, revoked, 2 elected, 1 queued"],
    ["etcdOutage", "1 killed, revoked, 1 queued, 2 elected"],
    ["freeze", "1 paused, revoked, 2 elected, 1 resumed, 1 exited, 1 queued"],
    ["partition", "revoked, 2 elected, 1 exited, 1 queued"],
    ["rolling", "2 exited, revoked, 2 queued, 1 exited, 2 elected, 1 queued"],
  ] as const) {
    const { story, events, awaited } = await play(name);
    assert.deepEqual([story, awaited], [expected, ["1 from lnd-2", "6 from lnd-2"]], name);
    // A stream that stays open has the lease's 5 s, and 15 s more, to end before the leader resumes.
    const [, , electedMs = 0, resumedMs = 0] = events.map(({ atMs }) => atMs);
    if (name === "freeze") assert.ok(resumedMs - electedMs >= 20_000);
    assert.equal(labScenarios[name].closesStreams, name !== "partition");
  }
});

test("the failback elects the first leader again, whatever the size of the cluster", async () => {
  for (const nodes of [2, 3, 5]) {
    const { story } = await play("failback", nodes);
    assert.deepEqual(story.match(/\d elected/g), ["1 elected"], story);
    assert.equal(story.match(/queued/g)?.length, nodes - 1, story);
  }
});

/** A plain HTTP server in place of a proxy. */
async function serve(context: TestContext, respond: RequestListener) {
  const server = createServer(respond).listen(0, "127.0.0.1");
  context.after(() => void server.close().closeAllConnections());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  return { server, endpoint: { host: "127.0.0.1", port, isTls: false } };
}

test("a request through a proxy shows a leader, a follower, an error or a hang", async (context) => {
  const clock = createVirtualClock();
  const { server, endpoint } = await serve(context, ({ url }, response) => {
    if (url === "/v1/getinfo") response.end(JSON.stringify({ alias: "lnd-2", color: labColor }));
    else if (url === "/standby/v1/getinfo") response.writeHead(500).end("waiting to start\n");
    else if (url === "/down/v1/getinfo") response.writeHead(503).end("x".repeat(300));
    else if (url === "/large/v1/getinfo") response.end("x".repeat(1024 * 1024 + 1));
  });
  const answerAt = async (prefix: string) => {
    const { kind, node, detail, fromMs, toMs } = await requestGetInfo(
      "rest",
      { ...endpoint, prefix },
      clock,
    );
    return `${kind} ${toMs - fromMs} ${node ?? detail}`;
  };
  assert.equal(await answerAt(""), "leader 0 lnd-2");
  assert.equal(await answerAt("/standby"), "follower 0 500 waiting to start");
  assert.equal(await answerAt("/down"), `error 0 503 ${"x".repeat(200)}`);
  assert.equal(await answerAt("/large"), "error 0 the response is longer than 1 MiB");
  assert.equal((await requestGetInfo("grpc", endpoint, clock)).kind, "error");
  assert.equal(await detectTls(endpoint, clock, 1), false);
  assert.equal(
    await detectTls({ ...endpoint, port: await findFreePort() }, clock, 0),
    true,
    "without an answer, TLS is assumed",
  );
  assert.equal(await isListening(endpoint.host, endpoint.port), true);
  const hanging = answerAt("/silent");
  await once(server, "request");
  await clock.advance(20_000);
  assert.match(await hanging, /^hang 20000 /);
});

test("a call over gRPC recognises a follower, and closes its connection", {
  timeout: 60_000,
}, async (context) => {
  const server = createHttp2Server().listen(0, "127.0.0.1");
  context.after(() => void server.close());
  const refusal = {
    "content-type": "application/grpc",
    "grpc-status": 2,
    "grpc-message": "waiting to start",
  };
  server.on("stream", (stream: ServerHttp2Stream) =>
    stream.on("error", () => {}).respond(refusal, { endStream: true }),
  );
  const closed = new Promise((resolve) =>
    server.on("session", (session) => session.on("error", () => {}).on("close", resolve)),
  );
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const { kind } = await requestGetInfo(
    "grpc",
    { host: "127.0.0.1", port, isTls: false },
    createVirtualClock(),
  );
  assert.equal(kind, "follower");
  await closed;
});

test("clients send a request every 200 ms, and record how each stream ends", async (context) => {
  const clock = createVirtualClock();
  const { server, endpoint } = await serve(context, ({ url }, response) => {
    if (url === "/v1/getinfo") response.end(JSON.stringify({ alias: "lnd-1", color: labColor }));
    else response.writeHead(url?.includes("?") ? 400 : 200).write('{"result":{}}\n');
  });
  const seen = new TrafficRecorder({ rest: endpoint }, clock);
  seen.start();
  await clock.advance(400);
  await seen.stop();
  assert.deepEqual(seen.responses.map(({ fromMs }) => fromMs - seen.startMs).sort(), [0, 200, 400]);
  const hasInRow = (count: number) =>
    seen.until(({ fromMs }) => fromMs > seen.startMs, { count, timeoutMs: 0 });
  assert.deepEqual([await hasInRow(2), await hasInRow(3)], [true, false]);
  seen.openStreams(stateStreams);
  const [plain, webSocket] = seen.streams;
  while (plain?.messageCount === 0 || webSocket?.endedMs === undefined) await clock.advance(0);
  assert.deepEqual([plain?.messageCount, plain?.endedMs], [1, undefined]);
  assert.equal(webSocket.closeReason, "the upgrade was answered with status 400 instead of 101");
  await seen.stop();
  await once(server.close(), "close");
});

test("stopping a listener closes its connections", async () => {
  let accept: (socket: Socket) => void = () => {};
  const accepted = new Promise<Socket>((resolve) => {
    accept = resolve;
  });
  const { port, stop } = await listenOn(0, accept);
  await isListening("127.0.0.1", port);
  const socket = await accepted;
  const stopped = stop();
  assert.ok(socket.destroyed);
  await stopped;
});

test("a concurrency limit starts tasks in order", async () => {
  const clock = createVirtualClock();
  const limit = new ConcurrencyLimit(2);
  const startMs = clock.now();
  const task = () => limit.take(() => clock.sleep(10).then(() => clock.now() - startMs));
  const first = [task(), task(), task()];
  await clock.advance(20);
  const second = [task(), task(), task()];
  await clock.advance(20);
  assert.deepEqual(await Promise.all([...first, ...second]), [10, 10, 20, 30, 30, 40]);
});
