import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import { test } from "node:test";
import { createSeededRandom } from "@leaderlab/clock";
import { findFreePort, holdPort, PortClaims, PortReservations, tryListen } from "./ports.ts";

test("free ports lie below 20000, and concurrent calls that draw alike never share one", async () => {
  const find = () => findFreePort({ random: createSeededRandom(1) });
  const ports = await Promise.all(Array.from({ length: 20 }, find));
  assert.equal(new Set(ports).size, 20);
  assert.ok(ports.every((port) => port >= 10_240 && port < 20_000));
});

test("a preferred port is kept unless it, or one that follows it, is in use", async () => {
  const preferred = await findFreePort({ count: 2 });
  const server = await holdPort(preferred + 1);
  try {
    assert.equal(await tryListen(preferred + 1), "EADDRINUSE");
    assert.equal(await findFreePort({ preferred }), preferred);
    assert.notEqual(await findFreePort({ preferred, count: 2 }), preferred);
  } finally {
    await once(server.close(), "close");
  }
});

test("a reserved port refuses clients, and a server can listen on it again and again", async () => {
  const reservations = new PortReservations();
  for (const host of ["127.0.0.1", "localhost"]) {
    const port = await reservations.reserve(host);
    await assert.rejects(once(connect(port, host), "connect"), { code: "ECONNREFUSED" });
    assert.deepEqual(
      [await tryListen(port, host), await tryListen(port, host)],
      [undefined, undefined],
    );
  }
  assert.ok(!process.getActiveResourcesInfo().includes("TCPSocketWrap"));
  reservations.release();
});

test("a claimed port is free only for its owner, although nothing listens on it", async () => {
  const [claims, others] = [new PortClaims(), new PortClaims()];
  const preferred = await findFreePort({ claims });
  assert.equal(await tryListen(preferred), undefined);
  assert.deepEqual([await claims.claim(preferred), await others.claim(preferred)], [true, false]);
  assert.notEqual(await findFreePort({ preferred }), preferred);
  claims.release();
  assert.equal(await findFreePort({ preferred }), preferred);
  assert.equal(await others.claim(preferred), true);
  others.release();
});

test("a range never includes an excluded port", async () => {
  const options = { count: 3, excluded: new Set([10_242]), random: { nextFloat: () => 0 } };
  await assert.rejects(findFreePort(options), /no port is free on all of 127\.0\.0\.1/);
});
