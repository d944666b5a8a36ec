import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { startStandaloneLink } from "./standalone-link.ts";

test("a standalone link is cut and restored over HTTP, with the lab's API", async (t) => {
  const echo = createServer((socket) => {
    socket.on("error", () => {}); // the link's end resets it
    socket.pipe(socket);
  }).listen(0, "127.0.0.1");
  t.after(() => echo.close());
  await once(echo, "listening");
  const anyPort = { host: "127.0.0.1", port: 0 };
  await using link = await startStandaloneLink({
    name: { from: "client", to: "server" },
    listen: anyPort,
    to: { host: "127.0.0.1", port: (echo.address() as AddressInfo).port },
    control: anyPort,
    clock: createVirtualClock(),
    random: createSeededRandom(1),
  });
  const ask = async (method: string, path = "", body?: object, headers = {}) => {
    const url = `${link.controlUrl}/api/faults${path}`;
    const init = { method, headers, ...(body !== undefined && { body: JSON.stringify(body) }) };
    const response = await fetch(url, init);
    return { status: response.status, body: await response.json() };
  };
  const socket = connect(link.address);
  t.after(() => socket.destroy());
  socket.on("error", () => {});
  socket.write("a");
  assert.equal(String((await once(socket, "data"))[0]), "a");
  const spec = { kind: "blackhole", link: "client:server" };
  const cut = { id: "fault-1", spec, words: "client:server is partitioned", remainingMs: null };
  assert.deepEqual(await ask("POST", "", spec), { status: 201, body: cut });
  assert.deepEqual((await ask("GET")).body, [cut]);
  socket.write("b");
  const echoed = once(socket, "data");
  assert.deepEqual(await ask("DELETE", "/fault-1"), { status: 200, body: [] });
  assert.equal(String((await echoed)[0]), "b");
  const refused = async (asked: ReturnType<typeof ask>, status: number, words: RegExp) => {
    const reply = await asked;
    assert.equal(reply.status, status);
    assert.match((reply.body as { error: string }).error, words);
  };
  await refused(ask("POST", "", { kind: "pause", node: "lnd-1" }), 400, /only faults on links/);
  await refused(ask("POST", "", { ...spec, link: "a:b" }), 400, /there are client:server/);
  await refused(ask("POST", "", { ...spec, direction: "up" }), 400, /direction is "up"/);
  await refused(ask("DELETE", "/fault-7"), 404, /no active fault has the id fault-7/);
  await refused(ask("GET", "", undefined, { Origin: "http://evil.example" }), 403, /cross-site/);
});

/** A link that no client uses, with two faults. */
async function linkWithFaults() {
  const anyPort = { host: "127.0.0.1", port: 0 };
  const link = await startStandaloneLink({
    name: { from: "a", to: "b" },
    listen: anyPort,
    to: anyPort,
    control: anyPort,
    clock: createVirtualClock(),
    random: createSeededRandom(1),
  });
  for (const kind of ["blackhole", "dropWatchEvents"] as const)
    await link.inject({ kind, link: "a:b" });
  const ask = async (method: string, path: string, body?: string) => {
    const response = await fetch(`${link.controlUrl}${path}`, { method, ...(body && { body }) });
    return { status: response.status, body: await response.json() };
  };
  const faults = async () => (await ask("GET", "/api/faults")).body as { remainingMs: number }[];
  return { ask, faults, [Symbol.asyncDispose]: link.stop };
}

test("a standalone link takes a duration and 16 KiB of JSON, and undoes all faults on request", async () => {
  await using link = await linkWithFaults();
  const timed = JSON.stringify({ kind: "reset", link: "a:b", forMs: 500 });
  const cases = [
    ["POST", "/api/faults", timed.padEnd(16_384), 201],
    ["POST", "/api/faults", "{", 400],
    ["POST", "/api/faults/fault-1", timed, 405],
    ["GET", "/api/faults/fault-1", undefined, 405],
    ["PUT", "/api/faults", timed, 405],
    ["GET", "/api/nodes", undefined, 404],
    ["POST", "/api/faults", timed.padEnd(16_385), 400],
  ] as const;
  for (const [method, path, body, status] of cases) {
    assert.equal((await link.ask(method, path, body)).status, status, `${method} ${path}`);
  }
  assert.deepEqual(
    (await link.faults()).map(({ remainingMs }) => remainingMs),
    [null, null, 500],
  );
  assert.deepEqual(await link.ask("DELETE", "/api/faults"), { status: 200, body: [] });
});

test("a mistyped path undoes no fault, and JSON that is not an object is a bad request", async () => {
  await using link = await linkWithFaults();
  for (const id of ["fault.1", "fault%201", "fault-1/x"]) {
    assert.equal((await link.ask("DELETE", `/api/faults/${id}`)).status, 404, id);
  }
  assert.equal((await link.faults()).length, 2);
  assert.equal((await link.ask("DELETE", "/api/faults/fault-1?x=1")).status, 200);
  assert.equal((await link.faults()).length, 1);
  for (const body of ["null", "[]", "7"]) {
    const reply = await link.ask("POST", "/api/faults", body);
    assert.equal(reply.status, 400, body);
    assert.match((reply.body as { error: string }).error, /^a fault is an object/);
  }
});
