import assert from "node:assert/strict";
import { once } from "node:events";
import { request } from "node:http";
import { Readable } from "node:stream";
import { after, before, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { type Cluster, startCluster } from "@leaderlab/cluster-core";
import { type ApiServer, startApiServer } from "../api-server.ts";

let cluster: Cluster;
let api: ApiServer;
before(async () => {
  cluster = await startCluster({ nodes: 0 });
  api = await startApiServer({ cluster, clock: createRealClock(), port: 0 });
});
after(async () => {
  await api.stop();
  await cluster.stop();
});

async function ask(method: string, path: string, body?: string) {
  const response = await fetch(new URL(`api/etcd/${path}`, api.url), {
    method,
    ...(body !== undefined && { body, headers: { "Content-Type": "application/json" } }),
  });
  const text = await response.text();
  return { status: response.status, text, reply: path === "dump" ? undefined : JSON.parse(text) };
}

const put = (key: string, value: string) => ask("PUT", "keys", JSON.stringify({ key, value }));

test("keys are written, listed and deleted", async () => {
  await put("jobs/a", "1");
  await put("jobs/b", "2");
  await put("other", "3");
  const { reply } = await ask("GET", "keys?prefix=jobs/");
  assert.deepEqual(
    reply.map(({ key, value, lease }: Record<string, unknown>) => [key, value, lease]),
    [
      ["jobs/a", "1", null],
      ["jobs/b", "2", null],
    ],
  );
  assert.equal((await ask("GET", "keys?limit=1")).reply.length, 1);
  assert.equal((await ask("DELETE", "keys?key=other")).status, 200);
  assert.deepEqual(await ask("DELETE", "keys?key=other").then(({ status }) => status), 404);
});

test("a state that was dumped comes back although the lab watches etcd", async () => {
  await put("kept", "1");
  const { text } = await ask("GET", "dump");
  await put("kept", "2");
  assert.equal((await ask("PUT", "dump", text)).status, 200);
  const { reply } = await ask("GET", "keys?prefix=kept");
  assert.equal(reply[0].value, "1");
});

test("what cannot be done is refused with the reason, and changes nothing", async () => {
  await put("kept", "3");
  const refusals: readonly (readonly [string, string, string | undefined, number, RegExp])[] = [
    ["PUT", "keys", "{}", 400, /key is missing; expected a string/],
    ["PUT", "keys", '{"key":"","value":""}', 400, /key is .*; expected at least one character/],
    ["PUT", "keys", '{"key":"a","value":1}', 400, /value is 1; expected a string/],
    ["GET", "keys?limit=2000", undefined, 400, /limit is .*2000.*; expected 0 to 1000/],
    ["DELETE", "leases/12", undefined, 404, /etcd has no lease 12/],
    ["PUT", "dump", "no dump", 400, /load: line 1 is not JSON/],
    ["PUT", "dump", "{}", 400, /load: line 1 is not the head/],
  ];
  for (const [method, path, body, status, message] of refusals) {
    const refused = await ask(method, path, body);
    assert.equal(refused.status, status, path);
    assert.match(refused.text, message);
  }
  assert.equal((await ask("GET", "keys?prefix=kept")).reply[0].value, "3");
  await cluster.etcd.stop();
  assert.match((await ask("GET", "keys")).text, /etcd is down: start it first/);
  await cluster.etcd.start();
});

test("concurrent loads each succeed, and those beyond the limit get 409", async () => {
  const { text } = await ask("GET", "dump");
  const replies = await Promise.all(Array.from({ length: 12 }, () => ask("PUT", "dump", text)));
  assert.deepEqual(
    replies.filter(({ status }) => status !== 200 && status !== 409),
    [],
  );
  assert.ok(replies.filter(({ status }) => status === 200).length >= 8);
});

test("a dump that exceeds the size limit gets 413", async () => {
  const headers = { "Content-Length": 600 * 2 ** 20 };
  const upload = request(new URL("api/etcd/dump", api.url), { method: "PUT", headers });
  const megabyte = Buffer.alloc(2 ** 20);
  Readable.from(Array.from({ length: 600 }, () => megabyte)).pipe(upload);
  const [response] = await once(upload, "response");
  upload.destroy();
  assert.equal(response.statusCode, 413);
});

test("a foreign election key reaches the event stream and the snapshot", async () => {
  const stream = await fetch(new URL("api/events?measure=service", api.url));
  await put("cluster-leader/x", "y");
  let received = "";
  for await (const chunk of stream.body ?? []) {
    received += Buffer.from(chunk).toString();
    if (received.includes('"queue":[{"lease":"x","node":"y"')) break;
  }
  assert.match(received, /"queue":\[\{"lease":"x"/);
});

test("a path may be appended to the URL with its own slash, as in $LEADERLAB_API/api/…", async () => {
  const response = await fetch(`${api.url}/api/etcd/leases`);
  assert.deepEqual([response.status, await response.text()], [200, "[]"]);
});
