import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import { posixOnly } from "@leaderlab/files/testing";
import * as etcd from "@leaderlab/proto/etcd";
import { startEtcd } from "../../start-etcd.ts";
import { callOutcome, embeddedEtcd } from "../../testing/embedded-etcd.ts";
import { sendHttpRequest } from "../../testing/http-reply.ts";
import { untilTrue } from "../../testing/virtual-cluster.ts";
import { defaultAccessRules } from "./access-control.ts";
import { createHttpEndpoints } from "./http-endpoints.ts";

const clock = "virtual";
const key = Buffer.from("k");
const upgrade = {
  connection: "Upgrade",
  upgrade: "websocket",
  "sec-websocket-version": "13",
  "sec-websocket-key": "dGhlIHNhbXBsZSBub25jZQ==",
};

test("paths are cleaned by redirects, /v3beta is /v3, and endpoints take only GET", async () => {
  await using server = await startEtcd({ clock });
  const link = (to: string) => `<a href="${to}">Temporary Redirect</a>.\n\n`;
  for (const [line, status, body, location] of [
    ["GET //health?a&b", 307, link("/health?a&#38;b"), "/health?a&b"],
    ["GET /v3", 307, link("/v3/"), "/v3/"],
    ["POST /a/../v3/kv/put", 307, "", "/v3/kv/put"],
    ["HEAD /a%20b/.", 307, "", "/a%20b"],
    ["POST /v3beta/kv/put", 400, '{"code":3,"message":"etcdserver: key is not provided"}'],
    ["POST /v3/nope", 404, '{"code":5,"message":"Not Found"}'],
    ["GET /%zz", 404, "404 page not found\n"],
    ["GET /%68ealth", 200, '{"health":"true","reason":""}'],
    ["POST /version", 405, "Method Not Allowed\n"],
    ["OPTIONS /anything", 200, ""],
  ] as const) {
    const reply = await sendHttpRequest(server.endpoint, line);
    assert.deepEqual(
      [reply.status, reply.body, reply.headers.location],
      [status, body, location],
      line,
    );
    assert.equal(reply.headers.connection, undefined);
    if (status === 307)
      assert.equal("content-type" in reply.headers, !line.startsWith("POST"), line);
  }
});

test("without a gateway /v3 is an unknown path", async () => {
  await using server = await startEtcd({ clock, hasGateway: false });
  for (const line of ["GET /v3", "POST /v3/kv/range"]) {
    assert.equal((await sendHttpRequest(server.endpoint, line)).body, "404 page not found\n");
  }
});

test("the gateway ignores unknown fields, leaves out defaults, and reads a token from two headers", async () => {
  await using server = await embeddedEtcd({ clock, bcryptCost: 4 });
  const post = async (path: string, body = "", headers = {}) =>
    (await sendHttpRequest(server.etcd.endpoint, `POST /v3/${path}`, { body, headers })).body;
  assert.match(
    await post("lease/keepalive", '{"ID":1,"more":1}'),
    /^{"result":{"header":{[^}]*},"ID":"1"}}\n$/,
  );
  await post("auth/user/add", '{"name":"root","password":"pw"}');
  await post("auth/user/grant", '{"user":"root","role":"root"}');
  await post("auth/enable");
  const { token } = JSON.parse(await post("auth/authenticate", '{"name":"root","password":"pw"}'));
  assert.match(await post("auth/user/list", "", { authorization: token }), /"users":\["root"\]/);
  assert.match(
    await post("auth/user/list", "", { "grpc-metadata-token": token }),
    /"users":\["root"\]/,
  );
  assert.match(await post("auth/user/list", "", { token }), /user name is empty/);
});

test("only listed hosts are served, and only listed origins may read the reply", async () => {
  const access = {
    cors: ["http://page"],
    hostWhitelist: ["lab", "::1"],
    isRefused: ({ origin }: { origin?: string | undefined }) => origin === "http://foreign",
  };
  await using listed = await startEtcd({ clock, access });
  await using open = await startEtcd({ clock, access: { cors: [], hostWhitelist: [] } });
  for (const [server, host, origin, status, allowed] of [
    [listed, "lab", "http://page", 200, "http://page"],
    [listed, "lab:2379", "http://other", 200],
    [listed, "[::1]:2379", "", 200],
    [listed, "other:2379", "http://page", 421],
    [listed, "lab", "http://foreign", 403],
    [open, "other", "http://other", 200, "*"],
  ] as const) {
    const reply = await sendHttpRequest(server.endpoint, "GET /version", {
      headers: { host, origin },
    });
    assert.deepEqual(
      [reply.status, reply.headers["access-control-allow-origin"]],
      [status, allowed],
      host,
    );
    if (status === 421) assert.match(reply.body, /etcd --host-whitelist "other"\n/);
    const socket = await sendHttpRequest(server.endpoint, "GET /v3/watch", {
      headers: { host, origin, ...upgrade },
    });
    assert.equal(socket.status, status === 200 ? 101 : status);
  }
  const headers = { ...upgrade, "sec-websocket-protocol": "Bearer, token" };
  assert.equal((await sendHttpRequest(open.endpoint, "GET /version", { headers })).status, 200);
  const accepted = await sendHttpRequest(open.endpoint, "GET /v3beta/watch", { headers });
  assert.equal(accepted.headers["sec-websocket-protocol"], "Bearer");
});

test(
  "an address for metrics serves only metrics and health, and is not an endpoint",
  posixOnly,
  async (t) => {
    const folder = mkdtempSync(join(tmpdir(), "metrics-"));
    t.after(() => rmSync(folder, { recursive: true }));
    const socketPath = join(folder, "socket");
    await using server = await startEtcd({
      clock,
      listen: [{ socketPath, serves: "metrics" }, { host: "127.0.0.1" }],
    });
    assert.equal(server.endpoints.length, 1);
    const expected = {
      "/metrics": 200,
      "/readyz/non_learner": 200,
      "//health": 307,
      "/version": 404,
    };
    for (const [path, status] of Object.entries(expected)) {
      const reply = await sendHttpRequest("http://localhost", `GET ${path}`, { socketPath });
      assert.deepEqual([reply.status, reply.headers.connection], [status, undefined], path);
    }
  },
);

/** The samples of /metrics by their names with labels. */
async function samplesOf(endpoint: string): Promise<Readonly<Record<string, number>>> {
  const { body } = await sendHttpRequest(endpoint, "GET /metrics");
  return Object.fromEntries(
    [...body.matchAll(/^(\w.*) (\S+)$/gm)].map(([, name, value]) => [name, Number(value)]),
  );
}

function assertSamples(
  samples: Readonly<Record<string, number>>,
  expected: Readonly<Record<string, number | undefined>>,
) {
  assert.deepEqual(
    Object.fromEntries(Object.keys(expected).map((name) => [name, samples[name]])),
    expected,
  );
}

const labelsOf = (service: string, method: string, type = "unary") =>
  `grpc_method="${method}",grpc_service="${service}",grpc_type="${type}"`;

test("every histogram has the buckets of a real etcd, and what does not exist here stays at 0", async () => {
  await using server = await embeddedEtcd({ clock });
  await server.client.unary(etcd.kv.methods.Put, { key });
  await server.client.unary(etcd.kv.methods.Range, { key });
  const samples = await samplesOf(server.etcd.endpoint);
  const recorded = readFileSync(
    new URL("../../../../../../test/data/etcd-3.6-metrics.tsv", import.meta.url),
    "utf8",
  );
  const histograms = [...recorded.matchAll(/^(etcd\w+)\thistogram\t.*\t(.+)$/gm)];
  assert.ok(histograms.length > 20);
  for (const [, name, bounds] of histograms) {
    const buckets = Object.keys(samples).filter((sample) => sample.startsWith(`${name}_bucket`));
    assert.equal(buckets.map((sample) => /le="(.*?)"/.exec(sample)?.[1]).join(), bounds, name);
  }
  assertSamples(samples, {
    etcd_server_proposals_pending: 0,
    etcd_debugging_mvcc_db_compaction_last: 0,
  });
  const features = Object.entries(samples).filter(
    ([name, value]) => name.includes("feature_enabled") && value !== 0,
  );
  assert.deepEqual(features, [
    ['etcd_server_feature_enabled{name="TxnModeWriteWithSharedBuffer",stage="BETA"}', 1],
  ]);
  assert.ok(!Object.keys(samples).some((name) => name.startsWith("grpc_server_handling_seconds")));
});

test("calls are counted by method and status, with their messages and bytes", async () => {
  await using server = await embeddedEtcd({ clock, hasExtensiveMetrics: true });
  const {
    client,
    etcd: { endpoint },
  } = server;
  const { Put } = etcd.kv.methods;
  const done = await client.unary(Put, { key }, { metadata: { "client-api-version": "3.6" } });
  await sendHttpRequest(endpoint, "POST /v3/kv/put", { body: '{"key":"aw=="}' });
  await callOutcome(client.unary(Put, {}));
  await callOutcome(client.unary(etcd.election.methods.Leader, {}));
  const [put, leader] = [
    labelsOf("etcdserverpb.KV", "Put"),
    labelsOf("v3electionpb.Election", "Leader"),
  ];
  const samples = await samplesOf(endpoint);
  assertSamples(samples, {
    [`grpc_server_started_total{${put}}`]: 3,
    [`grpc_server_msg_received_total{${put}}`]: 3,
    [`grpc_server_msg_sent_total{${put}}`]: 3,
    [`grpc_server_handled_total{grpc_code="OK",${put}}`]: 2,
    [`grpc_server_handled_total{grpc_code="InvalidArgument",${put}}`]: 1,
    [`grpc_server_handled_total{grpc_code="Canceled",${put}}`]: 0,
    [`grpc_server_handled_total{grpc_code="Unknown",${leader}}`]: 1,
    [`grpc_server_handled_total{grpc_code="OK",${leader}}`]: undefined,
    [`grpc_server_handling_seconds_count{${put}}`]: 3,
    'etcd_server_client_requests_total{client_api_version="3.6",type="unary"}': 1,
    'etcd_server_client_requests_total{client_api_version="unknown",type="unary"}': 3,
    etcd_network_client_grpc_received_bytes_total: 6,
    etcd_network_client_grpc_sent_bytes_total:
      2 * Put.encodeResponse({ header: done.header ?? {} }).length,
  });
  const buckets = Object.keys(samples).filter((name) =>
    name.includes(`handling_seconds_bucket{${put}`),
  );
  assert.equal(
    buckets.map((name) => /le="(.*?)"/.exec(name)?.[1]).join(),
    "0.005,0.01,0.025,0.05,0.1,0.25,0.5,1,2.5,5,10,+Inf",
  );

  await sendHttpRequest(endpoint, "POST /v3/lease/keepalive", { body: "{}" });
  const renewal = labelsOf("etcdserverpb.Lease", "LeaseKeepAlive", "bidi_stream");
  assertSamples(await samplesOf(endpoint), {
    // The end of a stream of requests counts as a message.
    [`grpc_server_msg_received_total{${renewal}}`]: 2,
    [`grpc_server_msg_sent_total{${renewal}}`]: 1,
    'etcd_server_client_requests_total{client_api_version="unknown",type="stream"}': 1,
  });
});

test("operations are counted by their outcome, and compacting twice is not a failure", async () => {
  await using server = await embeddedEtcd({ clock });
  const { client } = server;
  const { Put, Range, Compact } = etcd.kv.methods;
  for (const lease of [0, 5, 0]) await callOutcome(client.unary(Put, { key, lease }));
  await callOutcome(client.unary(Range, { key, revision: 99 }));
  for (const revision of [2, 2]) await callOutcome(client.unary(Compact, { revision }));
  await client.unary(etcd.lease.methods.LeaseGrant, { TTL: 60 });
  await client.unary(etcd.maintenance.methods.HashKV, {});
  await client.unary(etcd.maintenance.methods.Defragment, {});
  const applied = (op: string, success: boolean) =>
    `etcd_server_apply_duration_seconds_count{op="${op}",success="${success}",version="v3"}`;
  const samples = await samplesOf(server.etcd.endpoint);
  assertSamples(samples, {
    [applied("Put", true)]: 2,
    [applied("Put", false)]: 1,
    [applied("Compaction", true)]: 2,
    'etcd_server_range_duration_seconds_count{success="false"}': 1,
    etcd_debugging_mvcc_db_compaction_total_duration_milliseconds_count: 1,
    etcd_debugging_lease_ttl_total_sum: 60,
    etcd_mvcc_hash_rev_duration_seconds_count: 1,
    etcd_disk_backend_defrag_duration_seconds_count: 1,
  });
  assert.ok(
    Number(samples["etcd_debugging_mvcc_db_compaction_last"]) >=
      Math.floor(Number(samples["process_start_time_seconds"])),
  );
});

test("health checks and scrapes are counted, and the page is compressed on request", async () => {
  await using server = await embeddedEtcd({ clock });
  const { endpoint } = server.etcd;
  const check = async () => {
    for (const path of ["/health", "/readyz/data_corruption"])
      await sendHttpRequest(endpoint, `GET ${path}`);
    return samplesOf(endpoint);
  };
  const last = 'etcd_server_healthcheck{name="data_corruption",type="readyz"}';
  const scrapes = (code: number) => `promhttp_metric_handler_requests_total{code="${code}"}`;
  assertSamples(await check(), {
    [last]: 1,
    etcd_server_health_success: 1,
    etcd_server_health_failures: 0,
    [scrapes(200)]: 0,
  });
  await server.client.unary(etcd.maintenance.methods.Alarm, {
    action: "ACTIVATE",
    alarm: "CORRUPT",
  });
  assertSamples(await check(), {
    [last]: 0,
    etcd_server_health_failures: 1,
    'etcd_server_healthchecks_total{name="data_corruption",status="error",type="readyz"}': 1,
    [scrapes(200)]: 1,
    [scrapes(500)]: 0,
    [scrapes(503)]: 0,
    promhttp_metric_handler_requests_in_flight: 1,
  });
  const zipped = await sendHttpRequest(endpoint, "GET /metrics", {
    headers: { "accept-encoding": "br, gzip" },
  });
  assert.deepEqual([zipped.status, zipped.headers["content-encoding"]], [200, "gzip"]);
  assert.match(
    gunzipSync(Buffer.from(zipped.body, "latin1")).toString(),
    /^etcd_cluster_version{cluster_version="3.6"} 1$/m,
  );
});

test("metrics, health and /debug/vars show who leads, and when no member does", async () => {
  await using cluster = await startEtcd({ clock, seed: 1, members: 2 });
  const { leader } = cluster;
  const follower = cluster.members.find((member) => member !== leader);
  assert.ok(leader && follower);
  const roleOf = async ({ endpoint }: typeof leader) => {
    const samples = await samplesOf(endpoint);
    const { status, body } = await sendHttpRequest(endpoint, "GET /debug/vars");
    const { raftState, progress, commit } = JSON.parse(body)["raft.status"];
    const ahead = Object.values<{ next: number }>(progress).map(({ next }) => next - commit);
    const gauges = ["has_leader", "is_leader", "is_learner"].map(
      (name) => samples[`etcd_server_${name}`],
    );
    return [status, raftState, ahead, gauges];
  };
  assert.deepEqual(await roleOf(leader), [200, "StateLeader", [1], [1, 1, 0]]);
  assert.deepEqual(await roleOf(follower), [200, "StateFollower", [], [1, 0, 0]]);
  await leader.kill();
  await untilTrue(cluster, () => follower.leaderId === undefined);
  assert.deepEqual(await roleOf(follower), [200, "StateFollower", [], [0, 0, 0]]);
  const bodyOf = async (line: string) => (await sendHttpRequest(follower.endpoint, line)).body;
  assert.equal(await bodyOf("GET /health"), '{"health":"false","reason":"RAFT NO LEADER"}\n');
  assert.equal(await bodyOf("GET /health?serializable=true"), '{"health":"true","reason":""}');
  assert.deepEqual(JSON.parse(await bodyOf("POST /v3/maintenance/status")).errors, [
    "etcdserver: no leader",
  ]);
});

test("where certificates name users, the gateway refuses a client whose certificate has a name", () => {
  const statusOf = (url: string, CN: string, usesCommonNameAuth?: () => boolean) => {
    const socket = {
      encrypted: true,
      authorized: true,
      getPeerCertificate: () => ({ subject: { CN } }),
    };
    let status = 200;
    const writeHead = (sent: number) => {
      status = sent;
    };
    const answer = createHttpEndpoints({
      gateway: () => true,
      access: defaultAccessRules,
      handlers: new Map(),
      ...(usesCommonNameAuth && { usesCommonNameAuth }),
    });
    answer(
      { url, socket, headers: {} } as unknown as IncomingMessage,
      { writeHead, setHeader() {}, removeHeader() {}, end() {} } as unknown as ServerResponse,
    );
    return status;
  };
  assert.equal(
    statusOf("/v3beta/kv/put", "alice", () => true),
    400,
  );
  assert.equal(
    statusOf("/v3/kv/put", "", () => true),
    200,
  );
  assert.equal(statusOf("/v3/kv/put", "alice"), 200);
  assert.equal(
    statusOf("/other", "alice", () => true),
    404,
  );
});

test("on Linux the metrics include the process's files, memory and start", {
  skip: process.platform !== "linux",
}, async () => {
  await using server = await startEtcd({ clock });
  const samples = await samplesOf(server.endpoint);
  assert.ok(Number(samples["process_max_fds"]) >= Number(samples["process_open_fds"]));
  assert.equal(samples["etcd_server_leader_changes_seen_total"], 1);
  assert.equal(Number(samples["process_virtual_memory_bytes"]) % 4096, 0);
  assert.equal(samples["process_start_time_seconds"], performance.timeOrigin / 1000);
});
