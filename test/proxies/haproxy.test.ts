// The one run with a real proxy in the gate. It waits for events, and judges no durations.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { generators } from "@leaderlab/check-formats";
import { generateDefaults } from "@leaderlab/check-proxies";
import { TestProcess } from "../harness/child-process.ts";
import { freePort } from "../harness/free-port.ts";
import { needs, parts } from "../harness/required-part.ts";
import { LabNodeClient, RunningLab } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const host = "127.0.0.1";
const getPort = (address: string) => Number(address.split(":").at(-1));

test("HAProxy with the generated file reaches the leader, and then its successor", {
  ...needs(parts.haproxy),
  timeout: 300_000,
}, async () => {
  using folder = temporaryFolder();
  const flags = ["--nodes=2", "--ttl=10m", "--bitcoind-port=0"];
  await using lab = await RunningLab.start(join(folder.path, "lab"), ...flags);
  const members = lab.info.nodes.filter(({ name }) => name.startsWith("lnd-"));
  const nodes = members.map(({ name, grpcHost, restUrl }) => ({
    name,
    host,
    grpcPort: getPort(grpcHost),
    restPort: getPort(restUrl),
  }));
  const listen = { host, grpcPort: await freePort(), restPort: await freePort() };
  // On a busy machine, a health check can take longer than the generated file allows.
  const config = generators
    .haproxy({ ...generateDefaults, nodes, listen })
    .replace(/(timeout (check|connect)) +\S+/g, "$1 1m")
    .replace(/\binter \S+/g, "inter 5s")
    // This rule rejects clients for 3 s. The test waits for the first health check instead.
    .replace(/^.*proc\.started\) lt.*$/gm, "");
  const file = join(folder.path, "haproxy.cfg");
  writeFileSync(file, config);
  await using haproxy = new TestProcess([parts.haproxy.program, "-db", "-f", file]);

  const addInvoice = async () => {
    const grpcHost = `localhost:${listen.grpcPort}`;
    const app = new LabNodeClient({ ...(members[0] ?? assert.fail()), grpcHost });
    const { add_index } = await app.addInvoice(1).finally(() => app.client.close());
    return Number(add_index);
  };
  await haproxy.line(/grpc\S*\/lnd-2 is DOWN/);
  assert.deepEqual([await addInvoice(), await addInvoice()], [1, 2]);
  await lab.post("nodes/lnd-1/stop");
  await haproxy.line(/grpc\S*\/lnd-1 is DOWN/);
  await haproxy.line(/grpc\S*\/lnd-2 is UP/);
  assert.deepEqual([await addInvoice(), await addInvoice()], [3, 4]);
});
