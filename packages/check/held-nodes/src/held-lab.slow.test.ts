import assert from "node:assert/strict";
import { existsSync, readFileSync, statSync } from "node:fs";
import { request } from "node:https";
import { connect } from "node:net";
import { after, test } from "node:test";
import type { HeldState } from "@leaderlab/check-model";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { ListenError } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { startHeldLab } from "./held-lab.ts";
import type { HeldNode } from "./held-node.ts";

const clock = createRealClock();
const lab = await startHeldLab({ clock, random: createSystemRandom() });
after(() => lab.stop());

/** Requests a node's state over REST, and resolves with the body or the error's code. */
function getState(
  { ports, certificatePath }: Pick<HeldNode, "ports" | "certificatePath">,
  signal?: AbortSignal,
) {
  return new Promise<string>((resolve) => {
    const outgoing = request(
      {
        host: "127.0.0.1",
        port: ports.rest,
        path: "/v1/state",
        agent: false,
        ca: readFileSync(certificatePath),
        signal,
      },
      async (incoming) => {
        let body = "";
        for await (const chunk of incoming) body += chunk;
        resolve(body);
      },
    );
    outgoing.on("error", (error: NodeJS.ErrnoException) => resolve(error.code ?? error.message));
    outgoing.end();
  });
}

const toBody = (state: string) => `{"state":"${state}"}`;

/** Asserts that a request stays unanswered while a healthy node answers ten, one after another. */
async function assertSilent(node: HeldNode) {
  const healthy = await lab.node("SERVER_ACTIVE");
  const controller = new AbortController();
  const reply = getState(node, controller.signal);
  for (let count = 0; count < 10; count++)
    assert.equal(await getState(healthy), toBody("SERVER_ACTIVE"));
  controller.abort();
  assert.equal(await reply, "ABORT_ERR");
}

const replies: readonly (readonly [HeldState, RegExp | string | undefined])[] = [
  ["WAITING_TO_START", toBody("WAITING_TO_START")],
  ["NON_EXISTING", toBody("NON_EXISTING")],
  ["LOCKED", toBody("LOCKED")],
  ["UNLOCKED", toBody("UNLOCKED")],
  ["RPC_ACTIVE", toBody("RPC_ACTIVE")],
  ["SERVER_ACTIVE", toBody("SERVER_ACTIVE")],
  ["migrating", toBody("WAITING_TO_START")],
  ["nothing-listening", "ECONNREFUSED"],
  ["hanging", undefined],
  ["stopped-leader", undefined],
  ["tls-changed", /CERT|SELF_SIGNED|UNABLE_TO_VERIFY/],
  ["garbage", /SSL|EPROTO/],
  ["syncing", toBody("SERVER_ACTIVE")],
];

for (const [state, reply] of replies) {
  test(`a node held in ${state} reports that state`, async () => {
    const node = await lab.node(state);
    if (reply === undefined) await assertSilent(node);
    else if (typeof reply === "string") assert.equal(await getState(node), reply);
    else assert.match(await getState(node), reply);
    assert.equal(statSync(node.lndDir).mode & 0o777, 0o700);
    assert.equal(existsSync(node.macaroonPath), state !== "NON_EXISTING");
    assert.equal(
      existsSync(node.macaroonPath.replace("regtest", "mainnet")),
      state !== "NON_EXISTING",
    );
  });
}

test("a node that answers is not mistaken for a silent one", async () => {
  await assert.rejects(assertSilent(await lab.node("LOCKED")), { actual: toBody("LOCKED") });
});

test("a slow node responds after the given delay", async () => {
  const node = await lab.node("slow", { slowMs: 150 });
  const startMs = clock.now();
  assert.equal(await getState(node), toBody("SERVER_ACTIVE"));
  assert.ok(clock.now() - startMs >= 149);
  assert.notEqual(await lab.node("slow", { slowMs: 300 }), node);
});

test("a garbage node sends random bytes on one port and another server's page on the other", async () => {
  const node = await lab.node("garbage");
  const [bytes, page] = node.guises;
  assert.ok(bytes !== undefined && page !== undefined);
  assert.deepEqual(bytes.ports, node.ports);
  assert.match(
    await getState({ ports: page.ports, certificatePath: node.certificatePath }),
    /It works!/,
  );
});

test("only the owner can read keys, and all files are removed with the lab", async () => {
  const other = await startHeldLab({ clock, random: createSystemRandom() });
  const { lndDir } = await other.node("WAITING_TO_START");
  assert.equal(statSync(`${lndDir}/tls.key`).mode & 0o777, 0o600);
  await other.stop();
  assert.ok(!existsSync(lndDir));
  assert.throws(() => other.hold("LOCKED"), /the lab has stopped/);
});

test("a node is held at the given ports until it is released", async () => {
  const first = await lab.hold("hanging");
  await first.release();
  const second = await lab.hold("SERVER_ACTIVE", { ports: first.ports });
  assert.deepEqual(second.ports, first.ports);
  await assert.rejects(lab.hold("LOCKED", { ports: first.ports }), ListenError);
  await assert.rejects(lab.hold("hanging", { ports: first.ports }), { code: "EADDRINUSE" });
  await second.release();
  const third = await lab.hold("nothing-listening", { ports: first.ports });
  assert.equal(await getState(third), "ECONNREFUSED");
});

test("a connection to a stopped leader stays open", async () => {
  const node = await lab.node("stopped-leader");
  const socket = connect(node.ports.rest, "127.0.0.1");
  await new Promise((resolve) => socket.once("connect", resolve));
  let end = "";
  socket.on("close", () => {
    end = "closed";
  });
  socket.write("GET / HTTP/1.0\r\n\r\n");
  await assertSilent(node);
  assert.equal(end, "");
  socket.destroy();
});

/** Yields the states from a stream until it ends. */
async function* streamStates(node: HeldNode) {
  const client = createRpcClient(`127.0.0.1:${node.ports.rpc}`, { insecureSkipVerify: true });
  try {
    for await (const { state } of client.serverStream(lnd.state.methods.SubscribeState, {}))
      yield state;
  } finally {
    client.close();
  }
}

test("a node that moves to a later state keeps its connections, and restarts to go back", async () => {
  const node = await lab.hold("WAITING_TO_START");
  const { ports } = node;
  const states = streamStates(node);
  assert.equal((await states.next()).value, "WAITING_TO_START");
  await node.moveTo("UNLOCKED");
  assert.equal((await states.next()).value, "LOCKED");
  assert.equal((await states.next()).value, "UNLOCKED");
  await node.moveTo("SERVER_ACTIVE");
  assert.equal((await states.next()).value, "RPC_ACTIVE");
  assert.equal((await states.next()).value, "SERVER_ACTIVE");
  assert.equal(node.state, "SERVER_ACTIVE");
  await node.moveTo("LOCKED");
  await assert.rejects(states.next());
  assert.deepEqual([node.state, node.ports], ["LOCKED", ports]);
  assert.equal(await getState(node), toBody("LOCKED"));
  await node.moveTo("nothing-listening");
  assert.equal(await getState(node), "ECONNREFUSED");
  await node.release();
  await assert.rejects(node.moveTo("LOCKED"), /has been released/);
});

test("a node that is stopped and resumed keeps its connections", async () => {
  const node = await lab.hold("RPC_ACTIVE", { isStoppable: true });
  const states = streamStates(node);
  assert.equal((await states.next()).value, "RPC_ACTIVE");
  await node.moveTo("stopped-leader");
  await assertSilent(node);
  await node.moveTo("SERVER_ACTIVE");
  assert.equal((await states.next()).value, "SERVER_ACTIVE");
  assert.equal(await getState(node), toBody("SERVER_ACTIVE"));
  await node.moveTo("stopped-leader");
  await node.moveTo("WAITING_TO_START");
  assert.equal(await getState(node), toBody("WAITING_TO_START"));
  await states.return();
});
