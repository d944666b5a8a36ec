import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { missingFields, readStored } from "../compatibility/older-versions.ts";
import { contentOf } from "../harness/await-file.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const anyPort = [
  "--listen-client-urls=http://127.0.0.1:0",
  "--advertise-client-urls=http://127.0.0.1:0",
];

/** A reply in JSON, whose fields the tests look at. */
// biome-ignore lint/suspicious/noExplicitAny: each route has a schema of its own
type Reply = Promise<any>;

async function startControlled(flags: readonly string[]) {
  const folder = temporaryFolder();
  const path = join(folder.path, "ready.json");
  const etcd = leaderlab(["etcd", "--control=0", `--ready-file=${path}`, ...anyPort, ...flags]);
  const ended = etcd.ended.then(() => Promise.reject(new Error(etcd.output)));
  const ready = await Promise.race([contentOf(path), ended]);
  ended.catch(() => {});
  const { control, endpoint, endpoints } = JSON.parse(ready);
  return {
    etcd,
    endpoints,
    /** Sends a JSON request to etcd's gateway. */
    async call(rpc: string, body: object): Reply {
      const request = { method: "POST", body: JSON.stringify(body) };
      return (await fetch(`${endpoint}/v3/${rpc}`, request)).json();
    },
    /** Runs one of leaderlab's commands for controlling a playground. */
    async run(...words: readonly string[]) {
      await using command = leaderlab([...words, "--api", control]);
      await command.ended;
      return command.output;
    },
    /** Fetches a route of the control API. */
    get: async (route: string): Reply => (await fetch(`${control}/api/${route}`)).json(),
    post: async (route: string, body: object): Reply => {
      const headers = { "Content-Type": "application/json" };
      const request = { method: "POST", headers, body: JSON.stringify(body) };
      return (await fetch(`${control}/api/${route}`, request)).json();
    },
    async [Symbol.asyncDispose]() {
      await etcd[Symbol.asyncDispose]();
      folder[Symbol.dispose]();
    },
  };
}

test("time, faults and links of a plain etcd are controlled as in the playground", async () => {
  await using lab = await startControlled(["--max-txn-ops=1"]);
  assert.match(await lab.run("time", "pause"), /time is stopped/);
  const { ID } = await lab.call("lease/grant", { TTL: 60 });
  assert.equal((await lab.get("etcd/leases"))[0].id, BigInt(ID).toString(16));
  await lab.run("time", "advance", "61s");
  assert.deepEqual(await lab.get("etcd/leases"), []);
  const { endpoints } = await lab.post("programs", { name: "worker-1" });
  assert.equal((await fetch(`http://${endpoints[0]}/health`)).status, 200);
  await lab.run("fault", "reset", "--link", "worker-1:etcd");
  assert.match(await lab.run("faults"), /worker-1:etcd/);
  await assert.rejects(fetch(`http://${endpoints[0]}/health`));
  await lab.run("heal", "--all");
  assert.equal((await fetch(`http://${endpoints[0]}/health`)).status, 200);
  // etcd's own flags keep their effect.
  const put = { request_put: { key: "YQ==" } };
  const txn = await lab.call("kv/txn", { success: [put, put] });
  assert.match(txn.message, /too many operations/);
  assert.deepEqual(await lab.etcd.kill("SIGTERM"), { code: null, signal: "SIGTERM" });
});

test("etcd keeps its state and its port when it is stopped and started", async () => {
  await using lab = await startControlled([]);
  await lab.call("kv/put", { key: "YQ==", value: "Yg==" });
  await lab.run("stop", "etcd");
  await assert.rejects(lab.call("kv/range", { key: "YQ==" }));
  await lab.run("start", "etcd");
  assert.equal((await lab.call("kv/range", { key: "YQ==" })).kvs[0].value, "Yg==");
});

test("keys and leases are listed with every field that they had", async () => {
  await using lab = await startControlled([]);
  const { ID } = await lab.call("lease/grant", { TTL: 60 });
  await lab.call("kv/put", { key: "YQ==", value: "Yg==", lease: ID });
  for (const route of ["keys", "leases"]) {
    const stored = JSON.parse(readStored("425fbad", `etcd-members/api-${route}.json`));
    assert.deepEqual(missingFields(stored, await lab.get(`etcd/${route}`)), [], route);
  }
});

test("members are killed and started by name", async () => {
  await using lab = await startControlled(["--members=3"]);
  assert.equal(lab.endpoints.length, 3);
  await lab.run("kill", "etcd-2");
  const isRunning = async () => {
    const { members } = await lab.get("snapshot");
    return members.map((member: { readonly isRunning: boolean }) => member.isRunning);
  };
  assert.deepEqual(await isRunning(), [true, false, true]);
  await lab.run("start", "etcd-2");
  assert.deepEqual(await isRunning(), [true, true, true]);
});

test("an invalid control option is rejected", async () => {
  const refused = [
    ["--control=no", /--control takes a port from 0 to 65535, not \\?"no\\?"/],
    ["--control=70000", /--control takes a port/],
  ] as const;
  for (const [flag, message] of refused) {
    await using etcd = leaderlab(["etcd", flag, ...anyPort]);
    assert.deepEqual(await etcd.ended, { code: 1, signal: null });
    assert.match(etcd.output, message);
  }
});
