/** Holds a lab whose bitcoind is stopped to the recording of real lnd. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { type Connection, type Lab, startLab } from "@leaderlab/lab-core";
import { runCommand } from "../../apps/cli/src/run-command.ts";
import { createFakeTerminal } from "../../packages/lnd/lncli/src/testing/fake-terminal.ts";
import { addInvoice, callRest } from "../harness/lab-app.ts";
import {
  listCalls,
  type Request,
  summarize,
  toPayment,
} from "../real-cluster/lost-backend/calls.ts";
import { requestJson } from "../real-cluster/request-json.ts";
import { clock, waitFor } from "../real-cluster/wait-for.ts";

const { programs, seen } = JSON.parse(
  readFileSync(new URL("../real-cluster/lost-backend/recording.json", import.meta.url), "utf8"),
);

/** Sends a call, and resolves once the node has received it. `answer` changes when it is answered. */
async function send(lab: Lab, [path, body, method]: Request) {
  const { restUrl, macaroon, history } = lab.node("lnd-1");
  const headers = { "grpc-metadata-macaroon": macaroon };
  const countBefore = history.calls().length;
  const options = { method, body, headers, timeoutMs: 60_000 };
  const reply = requestJson(Number(new URL(restUrl).port), path, options);
  const call = { answer: summarize(undefined), answered: reply.then(summarize) };
  void call.answered.then((answer) => Object.assign(call, { answer }));
  await waitFor(path, () => history.calls().length > countBefore);
  return call;
}

const readPayment = async (node: Connection) => {
  const { status, htlcs } = (
    await callRest(node, "/v1/payments?include_incomplete=true")
  ).payments.at(-1);
  return { status, htlcCount: htlcs.length };
};

test("without bitcoind, a node answers the same calls as real lnd, and recovers with it", async () => {
  await using lab = await startLab({ clock: "virtual" });
  const alice = lab.node("alice");
  const calls = listCalls({
    peerKey: alice.pubkey,
    invoice: await addInvoice(alice, 1000),
    address: (await callRest(alice, "/v1/newaddress")).address,
    channelPoint: lab.status().channels[0]?.channelPoint ?? "",
    blockHash: (await callRest(lab, "/v1/getinfo")).block_hash,
  });
  await lab.node("bitcoind").stop();
  assert.ok(seen.isPaid);
  await lab.counterparty.pay(await addInvoice(lab, 1000));
  const sent = [];
  for (const [name, request] of Object.entries(calls)) {
    const call = await send(lab, request);
    if (seen.answers[name] !== "no answer") await call.answered;
    sent.push([name, call] as const);
  }
  await lab.advance("3s");
  assert.deepEqual(
    Object.fromEntries(sent.map(([name, { answer }]) => [name, answer])),
    seen.answers,
  );
  await lab.node("bitcoind").start();
  assert.equal(await new Map(sent).get("GetInfo")?.answered, "ok");
  await lab.advance("10m");
  assert.equal(lab.node("lnd").state === "SERVER_ACTIVE", seen.recoversWithoutRestart);
});

test("in a long outage, calls fail, a payment gets stuck, and the node exits and cannot start", async () => {
  await using lab = await startLab({ clock: "virtual", lndVersion: programs.lnd });
  const [node, bitcoind] = [lab.node("lnd"), lab.node("bitcoind")];
  const invoice = await addInvoice(lab.node("alice"), 1000);
  const findExit = () => lab.timeline.events.findLast((event) => event.kind === "exited");
  await bitcoind.stop();
  const getInfo = await send(lab, ["/v1/getinfo"]);
  await lab.advance(seen.getInfo.seconds * 1000 - 1000);
  assert.equal(getInfo.answer, "no answer");
  await lab.advance("2s");
  assert.equal(await getInfo.answered, seen.getInfo.answer);

  const payment = await send(lab, toPayment(invoice));
  await lab.advance("2m");
  assert.deepEqual({ answer: payment.answer, ...(await readPayment(node)) }, seen.payment);

  // The exit depends on when the next check is due, which is up to a minute away.
  const advanceTo = (seconds: number, fromSeconds: number) =>
    lab.advance((seconds - fromSeconds) * 1000);
  await advanceTo(seen.shutdown.seconds - 60, seen.getInfo.seconds + 121);
  assert.equal(node.state, "SERVER_ACTIVE");
  await lab.advance("2m");
  assert.equal(findExit()?.code, seen.shutdown.code);

  await node.start();
  const lastState = lab.timeline.events.findLast((event) => event.kind === "state");
  assert.equal(lastState?.state, seen.start.state);
  const { code, message = "" } = findExit() ?? {};
  assert.equal(code, seen.start.code);
  assert.ok(seen.start.log.at(-1).includes(message.slice(0, message.indexOf(", id: "))), message);

  await bitcoind.start();
  await node.start();
  await lab.advance("3s");
  assert.deepEqual(await readPayment(node), seen.paymentAfterRestart);
});

test("since lnd 0.22, the node exits with 10, and its next start does not get past LOCKED", async () => {
  await using lab = await startLab({ clock: "virtual" });
  const { events } = lab.timeline;
  await lab.node("bitcoind").stop();
  await lab.advance("10m");
  assert.equal(events.findLast((event) => event.kind === "exited")?.code, 10);
  await lab.node("lnd").start();
  assert.equal(events.findLast((event) => event.kind === "state")?.state, "LOCKED");
  assert.equal(events.findLast((event) => event.kind === "exited")?.code, 1);
});

test("a stopped bitcoind has no port and no new blocks, and comes back with its chain", async () => {
  await using lab = await startLab({ clock: "virtual", mineEvery: "10s" });
  const run = async (line: string) => {
    const terminal = createFakeTerminal({ clock, env: { LEADERLAB_API: lab.apiUrl } });
    await runCommand(line.split(" "), terminal);
    return terminal.seen.trim();
  };
  const { height } = lab.status();
  assert.equal(await run("stop bitcoind"), "bitcoind is stopped");
  assert.match(await run("bitcoin-cli getblockcount"), /Could not connect/);
  for (const line of [
    "mine 1",
    "fund lnd 5000",
    "open-channel lnd:alice=100000",
    "close-channel lnd alice",
    "add-peer bob",
    "set-node lnd --alias x",
    "status",
  ])
    assert.match(await run(line), /bitcoind is stopped \(start it\)/, line);
  assert.match(await run("pause bitcoind"), /cannot pause/);
  assert.equal((await callRest(lab.node("alice"), "/v1/getinfo")).block_height, height);
  await lab.advance("25s");
  assert.equal(await run("start bitcoind"), "bitcoind is running");
  assert.equal(await run("bitcoin-cli getblockcount"), String(height));
  await lab.advance("10s");
  assert.equal(lab.status().height, Number(height) + 1);
});

test("the timeline has one event for each stop and start of bitcoind", async () => {
  await using lab = await startLab({ clock: "virtual" });
  for (const action of ["start", "stop", "kill", "start", "restart"] as const)
    await lab.node("bitcoind")[action]();
  const kinds = lab.timeline.events
    .map(({ kind }) => kind)
    .filter((kind) => /^bitcoind/.test(kind));
  assert.deepEqual(kinds, [
    "bitcoindStopped",
    "bitcoindStarted",
    "bitcoindStopped",
    "bitcoindStarted",
  ]);
});

test("without nodes, the peers lose bitcoind, and their health check follows its flags", async () => {
  const lndFlags = ["attempts=1", "interval=1m"].map((flag) => `healthcheck.chainbackend.${flag}`);
  await using lab = await startLab({
    clock: "virtual",
    nodes: 0,
    peers: ["bob", "carol"],
    lndFlags,
  });
  await lab.node("bitcoind").stop();
  const invoice = await addInvoice(lab.node("bob"), 1000);
  await assert.rejects(lab.counterparty.pay(invoice), /cannot pay: bitcoind is stopped/);
  await lab.advance("80s");
  assert.equal(lab.node("bob").state, "SERVER_ACTIVE");
  await lab.advance("5s");
  assert.equal(lab.node("bob").state, undefined);
});
