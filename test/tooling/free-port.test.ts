import assert from "node:assert/strict";
import { test } from "node:test";
import { reservePorts } from "../harness/free-port.ts";

test("test processes never get the same port, or one of etcd's test suite", async () => {
  const ports: number[] = [];
  for (let process = 0; process < 25; process++) {
    const sequence = reservePorts();
    for (let count = 0; count < 60; count++)
      ports.push((await sequence.next()).value ?? assert.fail("no port is left"));
  }
  assert.equal(new Set(ports).size, ports.length);
  assert.ok(Math.min(...ports) >= 21_000 && Math.max(...ports) < 32_768);
});
