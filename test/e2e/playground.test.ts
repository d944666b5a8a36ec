import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { describe, test } from "node:test";
import { type InvariantReport, parseTimeline } from "@leaderlab/cluster-core";
import { startEtcd } from "@leaderlab/etcd-server";
import type { TestProcess } from "../harness/child-process.ts";
import { freePorts } from "../harness/lab-command.ts";
import { awaitLeaseExpiry, longTtl } from "../harness/lab-leases.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

interface Ready {
  readonly webUrl: string;
  readonly etcdEndpoints: readonly string[];
  readonly nodes: readonly {
    readonly name: string;
    readonly restAddress: string;
    readonly rpcAddress: string;
    readonly tlsCertPath: string;
    readonly macaroonPath: string;
  }[];
}

/** Waits for the ready event that a playground prints with --json. */
async function ready(playground: TestProcess): Promise<Ready> {
  return JSON.parse(await playground.line(/"kind":"ready"/));
}

const post = (url: string) => fetch(url, { method: "POST" });

/** Whether anything is listening on `host:port`. */
function isListening(address: string): Promise<boolean> {
  const [host = "", port = ""] = address.split(":");
  return new Promise((resolve) => {
    const socket = connect(Number(port), host, () => {
      socket.destroy();
      resolve(true);
    });
    socket.on("error", () => resolve(false));
  });
}

// These tests mostly wait, so they run concurrently.
describe("leaderlab up", { concurrency: 2 }, () => {
  test("the start is short, and leads with the web UI and what to try next", async () => {
    await using up = leaderlab(["up", ...freePorts]);
    await up.line(/lnd-1 +SERVER_ACTIVE/);
    // A busy machine adds a line for each stall.
    const lines = up.output.split("\n").filter((line) => !/^\s*$|suspended/.test(line));
    assert.match(
      lines.slice(0, 6).join("\n"),
      /ready in.*\n.*Web UI.*\n.*Try next\n.* addinvoice .*\n.* pay .*\n.* kill lnd-1/,
    );
    assert.ok(lines.length <= 16, up.output);
  });

  test("with --verbose, the start shows all addresses and events", async () => {
    await using up = leaderlab(["up", "--verbose", ...freePorts]);
    // The node can serve before its reply to InitWallet has arrived.
    await Promise.all([up.line(/SERVER_ACTIVE/), up.line(/lnd-1 +wallet created/)]);
    const said = up.output;
    assert.match(said, /leaderlab \d+\.\d+\.\d+ {2}ready in \d+ ms/);
    assert.match(said, /Web UI +http:\/\/127\.0\.0\.1:\d+\//);
    assert.match(said, /etcd +http:\/\/127\.0\.0\.1:\d+/);
    assert.match(said, /TTL +3 s/);
    for (const name of ["lnd-1", "lnd-2", "lnd-3"]) {
      assert.match(said, new RegExp(`${name} +https://127\\.0\\.0\\.1:\\d+ +localhost:\\d+ +/`));
    }
    assert.match(said, /tls\.cert/);
    assert.match(said, /[Mm]acaroons/);
    assert.match(said, /curl -sk https:\/\/127\.0\.0\.1:\d+\/v1\/state/);
    assert.match(said, /etcdctl --endpoints=\S+ get --prefix cluster-leader\//);
    assert.match(said, /lnd-1 +elected leader/);
  });

  test("--timeline writes a file of JSON lines that the page's API serves too", async () => {
    using folder = temporaryFolder();
    const path = join(folder.path, "run.jsonl");
    await using up = leaderlab(["up", "--json", "--timeline", path, ...freePorts]);
    const { webUrl } = await ready(up);
    await up.line(/"state":"SERVER_ACTIVE"/);
    const recorded = parseTimeline(readFileSync(path, "utf8"), path);
    const served = await (await fetch(`${webUrl}api/timeline?format=jsonl`)).text();
    const { header, events } = parseTimeline(served, "the API's reply");
    assert.deepEqual(header, recorded.header);
    assert.deepEqual(events.slice(0, recorded.events.length), recorded.events);
    assert.ok(events.some(({ kind, cause }) => kind === "elected" && cause !== undefined));
  });

  test("Ctrl-C stops everything with exit code 0 and leaves no open port and no file", async () => {
    await using up = leaderlab(["up", "--json", ...freePorts]);
    const { webUrl, etcdEndpoints, nodes } = await ready(up);
    await up.line(/"state":"SERVER_ACTIVE"/);
    const [first] = nodes;
    assert.ok(first !== undefined && existsSync(first.macaroonPath));
    const folder = dirname(dirname(first.tlsCertPath));
    assert.ok(folder.startsWith(tmpdir()));
    assert.deepEqual(await up.kill("SIGINT"), { code: 0, signal: null });
    assert.equal(existsSync(folder), false);
    const addresses = [
      ...[webUrl, ...etcdEndpoints].map((url) => new URL(url).host),
      ...nodes.flatMap((node) => [node.restAddress, node.rpcAddress]),
    ];
    for (const address of addresses) assert.equal(await isListening(address), false, address);
  });

  test("--json prints one numbered object per line, starting with the first event", async () => {
    await using up = leaderlab(["up", "--json", "--nodes", "2", ...freePorts]);
    await up.line(/"kind":"channelOpened"/);
    const [first, ...events] = up.output.split("\n").map((line) => JSON.parse(line));
    assert.equal(first.kind, "ready");
    assert.equal(first.nodes.length, 2);
    assert.deepEqual(
      events.map((event) => event.seq),
      events.map((_event, index) => index + 1),
    );
    const states = events.filter((event) => event.kind === "state").map((event) => event.state);
    assert.deepEqual(states, ["NON_EXISTING", "UNLOCKED", "RPC_ACTIVE", "SERVER_ACTIVE"]);
  });

  test("a kill or a stop through the API causes a failover, and a stopped node can be restarted", async () => {
    await using up = leaderlab(["up", "--json", "--ttl", longTtl, ...freePorts]);
    const { webUrl } = await ready(up);
    await up.line(/"state":"SERVER_ACTIVE"/);
    const killed = await post(`${webUrl}api/nodes/lnd-1/kill`);
    assert.equal(killed.status, 200);
    await awaitLeaseExpiry(up, webUrl);
    await up.line(/"kind":"leaseExpired","node":"lnd-1"/);
    await up.line(/"kind":"failover","from":"lnd-1","to":"lnd-2"/);
    assert.equal((await post(`${webUrl}api/nodes/lnd-1/kill`)).status, 409);
    assert.equal((await post(`${webUrl}api/nodes/lnd-1/start`)).status, 200);
    assert.equal((await post(`${webUrl}api/nodes/lnd-2/stop`)).status, 200);
    await up.line(/"kind":"resigned","node":"lnd-2"/);
    await up.line(/"kind":"failover","from":"lnd-2","to":"lnd-3"/);
    const reply = await fetch(`${webUrl}api/snapshot`);
    const snapshot = (await reply.json()) as { readonly leader: string };
    assert.equal(snapshot.leader, "lnd-3");
    const report = (await (await fetch(`${webUrl}api/invariants`)).json()) as InvariantReport;
    const noLeader = report.windows.find(({ window }) => window === "noLeader");
    assert.ok((noLeader?.count ?? 0) >= 1 && (noLeader?.longestMs ?? 0) > 0);
    assert.deepEqual(
      report.invariants.filter(({ holds }) => holds === false),
      [],
    );
    assert.equal((await post(`${webUrl}api/nodes/nobody/kill`)).status, 404);
    assert.equal((await post(`${webUrl}api/nodes/lnd-1/explode`)).status, 404);
  });

  test("knobs hold a node in a state, release it, and slow its calls, while it runs and across a restart", async () => {
    await using up = leaderlab(["up", "--json", "--nodes", "2", ...freePorts]);
    const { webUrl } = await ready(up);
    await up.line(/"node":"lnd-1","state":"SERVER_ACTIVE"/);
    const turn = (node: string, knobs: unknown) =>
      fetch(`${webUrl}api/nodes/${node}/knobs`, {
        method: "PATCH",
        headers: { "Content-Type": "application/json" },
        body: typeof knobs === "string" ? knobs : JSON.stringify(knobs),
      });
    assert.equal((await turn("lnd-2", { holdIn: "RPC_ACTIVE" })).status, 200);
    assert.equal((await post(`${webUrl}api/nodes/lnd-1/stop`)).status, 200);
    await up.line(/"node":"lnd-2","state":"RPC_ACTIVE"/);
    assert.equal((await turn("lnd-2", { holdIn: null })).status, 200);
    await up.line(/"node":"lnd-2","state":"SERVER_ACTIVE"/);
    assert.equal((await turn("lnd-1", { failIn: "WAITING_TO_START" })).status, 200);
    assert.equal((await post(`${webUrl}api/nodes/lnd-1/start`)).status, 200);
    assert.equal((await post(`${webUrl}api/nodes/lnd-2/stop`)).status, 200);
    await up.line(/made to fail in WAITING_TO_START/);
    const refused = await turn("lnd-1", { holdIn: "SLEEPING" });
    assert.equal(refused.status, 400);
    assert.match(await refused.text(), /holdIn takes null or one of NON_EXISTING, /);
    assert.equal((await turn("lnd-1", "{")).status, 400);
    assert.equal((await turn("lnd-9", {})).status, 404);
  });

  test("the API is served without the page, on a free port if the default is in use", async () => {
    const [, , ...others] = freePorts;
    const argv = ["up", "--json", "--no-web", "--nodes", "1", ...others];
    await using first = leaderlab(argv);
    await using second = leaderlab(argv);
    const urls = new Set<string>();
    for (const up of [first, second]) {
      const { apiUrl, webUrl } = JSON.parse(await up.line(/"kind":"ready"/));
      urls.add(apiUrl);
      assert.equal(webUrl, undefined);
      assert.equal((await fetch(apiUrl)).status, 404);
      await using time = leaderlab(["time", "pause", "--api", apiUrl]);
      await time.line(/time is stopped/);
    }
    assert.equal(urls.size, 2);
  });

  test("bad input is refused with advice, exit code 2, and nothing left behind", async () => {
    using temporary = temporaryFolder();
    await using up = leaderlab(["up", "--nodes", "51"], { env: { TMPDIR: temporary.path } });
    assert.deepEqual(await up.ended, { code: 2, signal: null });
    assert.match(up.output, /--nodes takes a whole number from 0 to 50, not "51"/);
    assert.deepEqual(readdirSync(temporary.path), []);
  });
});

describe("leaderlab", { timeout: 240_000 }, () => {
  test("etcd refuses a taken port with etcd's text", async () => {
    await using etcd = await startEtcd();
    const url = etcd.endpoint;
    await using second = leaderlab([
      "etcd",
      `--listen-client-urls=${url}`,
      `--advertise-client-urls=${url}`,
    ]);
    assert.deepEqual(await second.ended, { code: 1, signal: null });
    assert.match(
      second.output,
      /"msg":"discovery failed","error":"listen tcp 127\.0\.0\.1:\d+: bind: address already in use"/,
    );
  });
});
