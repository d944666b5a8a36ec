import assert from "node:assert/strict";
import { once } from "node:events";
import { request } from "node:https";
import { createServer } from "node:net";
import { test } from "node:test";
import { LabError, type LabOptions, startLab } from "@leaderlab/lab-core";
import { addInvoice } from "../harness/lab-app.ts";

/** Returns the error of a call, which must be a LabError. */
async function catchError(call: () => unknown): Promise<LabError> {
  const error = await Promise.resolve()
    .then(call)
    .then(
      () => "no error",
      (thrown: unknown) => thrown,
    );
  assert.ok(error instanceof LabError, `${call}: ${error}`);
  return error;
}

test("every refusal of a lab is a LabError, and keeps its class", async () => {
  await using lab = await startLab({ clock: "virtual" });
  const { counterparty } = lab;
  const alice = lab.node("alice");
  const whilePaused = () => alice.pause().then(() => counterparty.fund("alice", 5000));
  for (const [call, name, code] of [
    [() => lab.openChannel("lnd:alice=1M"), "TypeError", "INVALID_ARGUMENT"],
    [() => lab.addPeer("bob", { alais: "b" } as never), "TypeError", "INVALID_ARGUMENT"],
    [() => lab.advance("soon"), "RangeError", "INVALID_ARGUMENT"],
    [() => lab.time.setSpeed(-1), "RangeError", "INVALID_ARGUMENT"],
    [() => lab.fault({ kind: "partition", link: "a:b" }), "FaultError", "INVALID_ARGUMENT"],
    [() => counterparty.mine(0.5), "CounterpartyError", "INVALID_ARGUMENT"],
    [() => lab.node("nobody"), "CounterpartyError", "NOT_FOUND"],
    [() => lab.fault({ kind: "pause", node: "nobody" }), "NodeStateError", "NOT_FOUND"],
    [() => lab.addPeer("alice"), "CounterpartyError", "CONFLICT"],
    [() => lab.node("lnd").start(), "NodeStateError", "CONFLICT"],
    [whilePaused, "CounterpartyError", "UNAVAILABLE"],
    [() => lab.stop().then(() => lab.waitForLeader()), "CounterpartyError", "STOPPED"],
    [() => counterparty.mine(), "CounterpartyError", "STOPPED"],
    [() => lab.time.advance(1), "TimeError", "STOPPED"],
  ] as const) {
    const error = await catchError(call);
    assert.deepEqual([error.name, error.code], [name, `LAB_${code}`], String(call));
  }
});

test("an error quotes a mistyped channel, and has lnd's refusal as its cause", async () => {
  await using lab = await startLab();
  assert.match((await catchError(() => lab.openChannel("lnd:alice=1M"))).message, /"lnd:alice=1M"/);
  const { cause } = await catchError(() => lab.openChannel("lnd:alice=1"));
  assert.match(String(cause), /^RpcError: .*channel/);
});

test("a wrong option is a TypeError that blames no dir", async () => {
  const wrong: LabOptions[] = [
    { proxy: true },
    { etcdMembers: 3 },
    { lndFlags: ["--norest"] },
    { nodes: 2, postgres: "postgres://lnd@127.0.0.1:port/lnd" },
  ];
  for (const options of wrong) {
    const error = await catchError(() => startLab(options));
    assert.deepEqual([error instanceof TypeError, error.code], [true, "LAB_INVALID_ARGUMENT"]);
    assert.doesNotMatch(error.message, /`dir`/);
  }
});

test("a port that is in use is a conflict, with the system's error as its cause", async (t) => {
  const server = createServer().listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  const { port } = server.address() as { port: number };
  const error = await catchError(() => startLab({ db: "etcd", etcdPort: port }));
  assert.deepEqual([error.code, Object(error.cause).code], ["LAB_CONFLICT", "EADDRINUSE"]);
});

test("with lag, a payment right after a failover is told to wait", async () => {
  await using lab = await startLab({ nodes: 2, clock: "virtual", lag: 1 });
  const invoice = await addInvoice(lab, 1000);
  await lab.node("lnd").kill();
  await lab.waitForLeader();
  await assert.rejects(lab.counterparty.pay(invoice), {
    reason: "payee_offline",
    message: /not reconnected to its peers yet \(pay with the option wait\)$/,
  });
  assert.equal((await lab.counterparty.pay(invoice, { wait: true })).status, "settled");
});

for (const [from, payee] of [
  ["lnd", "alice"],
  ["alice", "lnd"],
] as const) {
  test(`the API tells an interrupted payment to ${payee} from a refused one`, async () => {
    await using lab = await startLab({ lag: 7 });
    const { invoice } = await lab.counterparty.createInvoice({ payee, satoshis: 5 });
    const pay = async () => {
      const headers = { "Content-Type": "application/json" };
      const init = { method: "POST", headers, body: JSON.stringify({ invoice, from }) };
      return Object(await (await fetch(`${lab.apiUrl}api/invoices/pay`, init)).json());
    };
    const sent = new Promise((resolve) =>
      lab.timeline.onEvent(({ kind }) => kind === "paymentSent" && resolve(kind)),
    );
    const [interrupted] = await Promise.all([pay(), sent.then(() => lab.node("lnd").kill())]);
    assert.equal(interrupted.isInterrupted, true, JSON.stringify(interrupted));
    assert.deepEqual(Object.keys(await pay()), ["error", "reason", "code"]);
  });
}

test("channels open and close through a failover, and a force close does not wait", async () => {
  await using lab = await startLab({ nodes: 4, clock: "virtual", lag: 1 });
  const [first] = lab.status().channels;
  await lab.node("lnd").kill();
  const { channelPoint } = await lab.openChannel("lnd:alice=100000");
  await lab.node("lnd").kill();
  assert.equal((await lab.closeChannel(channelPoint)).isForced, false);
  await lab.node("lnd").kill();
  const { isForced } = await lab.closeChannel(first?.channelPoint ?? "", { force: true });
  assert.deepEqual([isForced, lab.status().leader], [true, null]);
});

test("a channel whose close has stalled can only be force closed, and the error says so", async () => {
  await using lab = await startLab({ clock: "virtual" });
  const point = lab.status().channels[0]?.channelPoint ?? "";
  const { restUrl, cert, macaroon } = lab;
  const query = "no_wait=true&delivery_address=2ND8PB9RrfCaAcjfjP1Y6nAgFd9zWHYX4DN";
  const close = request(`${restUrl}/v1/channels/${point.replace(":", "/")}?${query}`, {
    method: "DELETE",
    ca: cert,
    headers: { "grpc-metadata-macaroon": macaroon },
  });
  const [response] = await once(close.end(), "response");
  response.destroy();
  await assert.rejects(lab.closeChannel(point), {
    message:
      /is stuck in a close to an address that is not segwit\. Force close it with `force: true`/,
  });
  assert.equal((await lab.closeChannel(point, { force: true })).isForced, true);
});
