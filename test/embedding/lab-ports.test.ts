import assert from "node:assert/strict";
import { test } from "node:test";
import { startLab } from "@leaderlab/lab-core";
import { findFreePort } from "@leaderlab/rpc/ports";

test("the ports of a stopped node or peer are not free until its lab stops", async () => {
  await using lab = await startLab();
  await lab.addPeer("bob");
  const ports = lab
    .status()
    .nodes.flatMap(({ grpcHost, restUrl }) => [grpcHost, restUrl])
    .map((address) => Number(address.split(":").at(-1)));
  const listFree = async () => {
    const found = await Promise.all(ports.map((preferred) => findFreePort({ preferred })));
    return ports.filter((port, index) => port === found[index]);
  };
  for (const name of ["lnd", "alice", "bob"]) await lab.node(name).stop();
  assert.deepEqual(await listFree(), []);
  await lab.stop();
  assert.notDeepEqual(await listFree(), []);
});
