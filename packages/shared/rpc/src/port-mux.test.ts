import assert from "node:assert/strict";
import { EventEmitter, getEventListeners, once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { type ConnectionOptions, connect as connectTls, type TLSSocket } from "node:tls";
import { posixOnly } from "@leaderlab/files/testing";
import { createCertificate } from "./certificate.ts";
import { type ClientTls, createRpcClient } from "./grpc/client.ts";
import { createGrpcListener } from "./grpc/grpc-listener.ts";
import { type PortMux, type PortMuxOptions, startPortMux } from "./port-mux.ts";
import { implement } from "./routing/handler.ts";
import { untilAborted } from "./routing/interceptor.ts";
import { createRouter } from "./routing/router.ts";
import { type TextMethods, texts } from "./testing/text-service.ts";

const certificateOf = (name: string, ipAddresses: readonly string[]) =>
  createCertificate({
    curve: "P-256",
    hash: "SHA-256",
    name: [["CN", name]],
    dnsNames: ["localhost"],
    ipAddresses,
    notBefore: Date.UTC(2000, 0, 1),
    notAfter: Date.UTC(3000, 0, 1),
    keyUsage: ["digitalSignature", "certSign"],
    extendedKeyUsage: ["serverAuth", "clientAuth"],
    serialNumber: new Uint8Array(16).fill(1),
  });
const [first, second] = [
  await certificateOf("first", ["127.0.0.1"]),
  await certificateOf("second", []),
];
const host = "127.0.0.1";
const preface = "PRI * HTTP/2.0";

/** A port whose handlers reply with their name and the first bytes that they read. */
async function listen(options: PortMuxOptions, protocols: readonly string[] = ["grpc", "http"]) {
  const errors: string[] = [];
  const handlers = protocols.map((name) => [
    name,
    (socket: Socket) => socket.once("data", (bytes) => socket.end(`${name} ${bytes}`)),
  ]);
  const mux = await startPortMux({
    host,
    ...Object.fromEntries(handlers),
    onTlsError: (error, peer) => errors.push(`${peer.replace(/\d+$/, "port")} ${error.message}`),
    ...options,
  });
  return Object.assign(mux, { errors });
}

/** Everything that a server sends in reply, until it closes or resets the connection. */
function replyOf(socket: Socket, text: string): Promise<string> {
  let reply = "";
  socket.on("error", () => {});
  socket.on("data", (chunk) => {
    reply += chunk;
  });
  socket.write(text);
  return new Promise((resolve) => socket.on("close", () => resolve(reply)));
}

const plain = ({ port }: PortMux, text: string) => replyOf(connect(port, host), text);
const dial = ({ port }: PortMux, options: ConnectionOptions = {}) =>
  connectTls({ host, port, rejectUnauthorized: false, ...options });
const secure = (mux: PortMux, options: ConnectionOptions = {}) => replyOf(dial(mux, options), "hi");

test("a plain connection goes to the handler of its first bytes, or is closed if there is none", async () => {
  await using both = await listen({});
  assert.equal(await plain(both, preface), `grpc ${preface}`);
  assert.equal(await plain(both, "PU"), "http PU");
  await using grpcOnly = await listen({}, ["grpc"]);
  assert.equal(await plain(grpcOnly, "GET"), "");
});

test("a TLS port may also serve plain connections, or close them without a reply", async () => {
  await using lenient = await listen({ tls: first, alsoPlain: true });
  assert.deepEqual([await plain(lenient, "GET"), await secure(lenient)], ["http GET", "http hi"]);
  await using strict = await listen({ tls: first, closesPlain: true });
  assert.deepEqual(
    [await plain(strict, "GET"), strict.errors],
    ["", ["127.0.0.1:port no TLS record"]],
  );
});

test("ALPN selects only a protocol that the port serves, and can be turned off", async () => {
  const offer = { ALPNProtocols: ["h2", "http/1.1"] };
  await using httpOnly = await listen({ tls: first }, ["http"]);
  assert.equal(await secure(httpOnly, offer), "http hi");
  assert.equal(await secure(httpOnly, { ALPNProtocols: ["h2"] }), "");
  await using without = await listen({ tls: { ...first, alpn: false } });
  assert.equal(await secure(without, offer), "http hi");
});

test("a client's certificate is verified, unless the port has a check of its own", async () => {
  const tls = { ...first, ca: first.cert, requestCert: true };
  await using verifying = await listen({ tls });
  assert.deepEqual(
    [await secure(verifying, first), await secure(verifying, second)],
    ["http hi", ""],
  );
  const refuse = (socket: TLSSocket) =>
    socket.authorized ? new Error("too well known") : undefined;
  await using checking = await listen({ tls: { ...tls, refuse } });
  assert.deepEqual(
    [await secure(checking, first), await secure(checking, second)],
    ["", "http hi"],
  );
  assert.deepEqual(checking.errors, ["127.0.0.1:port too well known"]);
});

test("a refreshed certificate is used from the next handshake on, and a failed refresh ends one connection", async () => {
  const refreshes = [
    () => undefined,
    () => second,
    () => assert.fail("unreadable"),
    () => undefined,
  ];
  await using mux = await listen({ tls: { ...first, refresh: () => refreshes.shift()?.() } });
  const names: unknown[] = [];
  for (let count = 0; count < 4; count += 1) {
    const socket = dial(mux);
    socket.once("secureConnect", () => names.push(socket.getPeerCertificate().subject.CN));
    await replyOf(socket, "hi");
  }
  assert.deepEqual(
    [names, mux.errors],
    [["first", "second", "second"], ["127.0.0.1:port unreadable"]],
  );
});

test("a key that does not match is refused at the start, or at the first connection if it counts as proven", async () => {
  const tls = { cert: first.cert, key: second.key };
  await assert.rejects(listen({ tls }), /key values mismatch/);
  await using mux = await listen({ tls: { ...tls, isProven: true } });
  assert.equal(await secure(mux), "");
  assert.match(String(mux.errors), /key values mismatch/);
});

test("close leaves open connections alone, and stop cuts them", async () => {
  const events = new EventEmitter();
  const mux = await startPortMux({ host, http: (socket) => events.emit("accepted", socket) });
  const reply = plain(mux, "GET");
  const [socket] = await once(events, "accepted");
  mux.close();
  assert.deepEqual([socket.destroyed, socket.timeout], [false, 0]);
  await mux.stop();
  assert.equal(await reply, "");
});

/** Answers with the client's name and its metadata; a call with the text `wait` is never answered. */
function serveTexts(onWait = () => {}) {
  const implementation = implement<TextMethods>(texts, {
    async Say({ text }, call) {
      if (text === "wait") {
        onWait();
        await untilAborted(call.signal);
      }
      return {
        text: [call.commonName, ...call.metadata("a"), ...call.metadata("b-bin")].join(" ").trim(),
      };
    },
    async *Spell(request, { signal }) {
      yield request;
      await untilAborted(signal);
    },
  });
  const onFault = (error: unknown) => assert.fail(String(error));
  return createGrpcListener(createRouter({ implementations: [implementation], onFault })).accept;
}

async function say(address: string, tls: ClientTls): Promise<string> {
  const client = createRpcClient(address, tls);
  try {
    return (await client.unary(texts.methods.Say, {}, { metadata: { a: "1", "b-bin": "é" } })).text;
  } finally {
    client.close();
  }
}

test(
  "a client checks the certificate against the address, unless it skips verification",
  posixOnly,
  async (t) => {
    const ca = Buffer.from(second.cert);
    const tls = { ...second, ca: first.cert, requestCert: true, refuse: () => undefined };
    await using mux = await startPortMux({ host, tls, grpc: serveTexts() });
    await assert.rejects(say(mux.address, { ca }), {
      code: "UNAVAILABLE",
      message: /IP: 127.0.0.1 is not in/,
    });
    const identity = { cert: Buffer.from(first.cert), key: Buffer.from(first.key) };
    assert.equal(await say(mux.address, { insecureSkipVerify: true }), "1 é");
    assert.equal(await say(mux.address, { insecureSkipVerify: true, ...identity }), "first 1 é");

    const folder = mkdtempSync(join(tmpdir(), "mux-"));
    t.after(() => rmSync(folder, { recursive: true }));
    const socketPath = join(folder, "socket");
    await using local = await startPortMux({ socketPath, tls, grpc: serveTexts() });
    assert.deepEqual([local.address, local.port], [socketPath, 0]);
    assert.equal(
      await say(`unix:${socketPath}`, { ca }),
      "1 é",
      "a unix socket counts as localhost",
    );
  },
);

test("a client's call ends when its signal aborts or its deadline has passed", async (t) => {
  const [unary, stream] = [new AbortController(), new AbortController()];
  await using mux = await startPortMux({ host, grpc: serveTexts(() => unary.abort()) });
  const client = createRpcClient(mux.address);
  t.after(() => client.close());
  const { Say, Spell } = texts.methods;
  await assert.rejects(client.unary(Say, { text: "wait" }, unary), { code: "CANCELLED" });
  await assert.rejects(client.unary(Say, { text: "wait" }, { deadline: 1 }), {
    code: "DEADLINE_EXCEEDED",
  });
  await assert.rejects(
    async () => {
      for await (const _response of client.serverStream(Spell, {}, stream)) stream.abort();
    },
    { code: "CANCELLED" },
  );
});

test("a call whose signal has already aborted is cancelled, and an ended call leaves no listener on its signal", async (t) => {
  await using mux = await startPortMux({ host, grpc: serveTexts() });
  const client = createRpcClient(mux.address);
  t.after(() => client.close());
  const { Say, Spell, Chat } = texts.methods;
  const firstOf = async (responses: AsyncIterable<unknown>) => {
    for await (const response of responses) return response;
    return undefined;
  };
  const aborted = { signal: AbortSignal.abort() };
  const cancelled = { code: "CANCELLED" };
  await assert.rejects(client.unary(Say, {}, aborted), cancelled);
  await assert.rejects(firstOf(client.serverStream(Spell, {}, aborted)), cancelled);
  await assert.rejects(firstOf(client.bidi(Chat, aborted)), cancelled);
  const { signal } = new AbortController();
  await client.unary(Say, {}, { signal });
  await new Promise(setImmediate);
  assert.deepEqual(getEventListeners(signal, "abort"), []);
});
