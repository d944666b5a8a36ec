import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { type IncomingMessage, request as requestHttp } from "node:http";
import { request as requestHttps } from "node:https";
import { hostname } from "node:os";
import { after, test } from "node:test";
import {
  clientFiles,
  createNodePool,
  type HeldNode,
  type HttpReply,
  type HttpRequest,
  readConfig,
  startHeldLab,
  toNodeFlags,
} from "@leaderlab/check-held-nodes";
import { heldStates } from "@leaderlab/check-model";
import { assertRows } from "@leaderlab/check-model/testing";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { runAt } from "@leaderlab/lncli/testing";
import { onLine } from "../../testing/source-ranges.ts";

const clock = createRealClock();
const onSockets = await startHeldLab({ clock, random: createSystemRandom() });
const inMemory = createNodePool({ flags: ["--bitcoin.regtest"] });
after(() => Promise.all([onSockets.stop(), inMemory.stop()]));

const silent = ["hanging", "stopped-leader"];
const get = (path: string, more: Partial<HttpRequest> = {}): HttpRequest => ({
  isTls: true,
  method: "GET",
  path,
  headers: [],
  body: "",
  ...more,
});

/** Makes a request over a socket. */
function ask({ ports }: HeldNode, { isTls, method, path, headers, body }: HttpRequest) {
  return new Promise<HttpReply>((resolve) => {
    const options = {
      host: "127.0.0.1",
      port: ports.rest,
      method,
      path,
      agent: false,
      timeout: 400,
      headers: Object.fromEntries(headers),
    };
    const take = async (reply: IncomingMessage) => {
      let text = "";
      for await (const chunk of reply) text += chunk;
      const { rawHeaders, statusCode = 0 } = reply;
      const pairs = rawHeaders.flatMap((name, at) =>
        at % 2 === 0 ? [[name, rawHeaders[at + 1] ?? ""] as const] : [],
      );
      resolve({ status: statusCode, headers: pairs, body: text });
    };
    const outgoing = isTls
      ? requestHttps({ ...options, rejectUnauthorized: false }, take)
      : requestHttp(options, take);
    outgoing.on("timeout", () => outgoing.destroy(new Error("silent")));
    outgoing.on("error", (error: NodeJS.ErrnoException) => {
      if (error.message === "silent") resolve("silent");
      else resolve(error.code === "ECONNREFUSED" ? "refused" : "garbage");
    });
    outgoing.end(body);
  });
}

/** Without what differs between two wallets, two machines and two moments. */
function comparable(text: string): string {
  return text
    .replace(/("(?:identity_pubkey|alias|best_header_timestamp|block_hash)": *)"?\w*"?/g, "$1…")
    .replace(/127\.0\.0\.1:\d+/g, "ADDRESS")
    .replace(/open \S*\/data\//g, "open …/data/")
    .replaceAll(hostname(), "lnd-0");
}

function comparableReply(reply: HttpReply) {
  if (typeof reply === "string") return reply;
  const headers = reply.headers.filter(([name]) => name !== "Date");
  return { status: reply.status, headers, body: comparable(reply.body) };
}

for (const state of heldStates) {
  test(`a node in ${state} gives the same answers in memory as on sockets`, async () => {
    const [real, played] = [
      await onSockets.node(state, { slowMs: 50 }),
      await inMemory.node(state),
    ];
    const withMacaroon = (macaroon: Uint8Array | undefined) => ({
      headers: [["Grpc-Metadata-Macaroon", Buffer.from(macaroon ?? []).toString("hex")]] as const,
    });
    const own = [...played.files].find(([path]) => path.endsWith("/admin.macaroon"))?.[1];
    const its = own && readFileSync(real.macaroonPath);
    const requests: readonly (readonly [HttpRequest, HttpRequest?])[] = [
      [get("/v1/state")],
      [get("/v1/state", { isTls: false })],
      [get("/v1/state", { method: "HEAD" })],
      [get("/v1/state/")],
      [get("/v1/getinfo")],
      [get("/v1/getinfo", withMacaroon(its)), get("/v1/getinfo", withMacaroon(own))],
      [get("/v1/unlockwallet", { method: "POST", body: '{"wallet_password":"?"}' })],
    ];
    for (const [request, same = request] of requests) {
      const wanted = comparableReply(await ask(real, request));
      assert.deepEqual(comparableReply(await played.rest(same)), wanted, JSON.stringify(request));
      if (wanted === "silent") break;
    }
    // grpc-go gives up after 20 seconds.
    if (silent.includes(state)) return;
    const place = [`--rpcserver=127.0.0.1:${real.ports.rpc}`, `--lnddir=${real.lndDir}`];
    for (const argv of [
      ["--network=regtest", "state"],
      ["--network=regtest", "getinfo"],
      ["--network=nonet", "state"],
      ["--network=regtest", "nonsense"],
    ]) {
      const { ending, stdout, stderr } = await runAt([...place, ...argv], { clock });
      const end = await played.lncli(argv, { env: new Map(), stdin: "", spaces: 2 });
      assert.deepEqual(
        [end.exitCode, comparable(end.stdout), comparable(end.stderr)],
        [ending.code, comparable(stdout), comparable(stderr)],
        argv.join(" "),
      );
    }
  });
}

const call = { env: new Map<string, string>(), stdin: "", spaces: 2 } as const;

test("a wallet that a script unlocks stays open for the script, and is locked for the next one", async () => {
  const node = await inMemory.node("LOCKED");
  const unlocked = await node.lncli(["unlock", "--stdin"], { ...call, stdin: "hello\n" });
  assert.deepEqual([unlocked.exitCode, unlocked.stderr], [0, ""]);
  assert.match((await node.lncli(["state"], call)).stdout, /SERVER_ACTIVE/);
  const next = await inMemory.node("LOCKED");
  assert.match((await next.lncli(["state"], { ...call, spaces: 1 })).stdout, /"state": "LOCKED"/);
});

test("a stopped node closes its ports, and the peers' port is open only with its server", async () => {
  const node = await inMemory.node("RPC_ACTIVE");
  assert.deepEqual([8080, 10_009, 9735, 80].map(node.connects, node), [true, true, true, false]);
  assert.equal((await node.lncli(["--network=regtest", "stop"], call)).exitCode, 0);
  assert.deepEqual([node.connects(8080), await node.rest(get("/v1/state"))], [false, "refused"]);
  assert.equal((await inMemory.node("LOCKED")).connects(9735), false);
});

test("time tells a slow node, a stream and a node that hangs apart", async () => {
  const getEventTime = async (state: (typeof heldStates)[number], path: string) => {
    const reply = await (await inMemory.node(state)).rest(get(path));
    return typeof reply === "string" ? reply : reply.tookMs;
  };
  assert.equal(await getEventTime("slow", "/v1/state"), 1000);
  assert.equal(
    await getEventTime("SERVER_ACTIVE", "/v1/state/subscribe"),
    Number.POSITIVE_INFINITY,
  );
  assert.equal(await getEventTime("hanging", "/v1/state"), "silent");
  const hanging = await inMemory.node("hanging");
  assert.equal((await hanging.lncli(["state"], call)).tookMs, 20_000);
});

test("without a network in the flags, every network's folder has the macaroons", async () => {
  await using nodes = createNodePool();
  const node = await nodes.node("SERVER_ACTIVE");
  const path = "/root/.lnd/data/chain/bitcoin/mainnet/readonly.macaroon";
  assert.ok(node.files.has(path));
  assert.equal((await node.lncli([`--macaroonpath=${path}`, "getinfo"], call)).exitCode, 0);
  const other = await node.lncli(["--lnddir=/other", "getinfo"], call);
  assert.deepEqual([other.exitCode, other.stderr], [0, ""]);
});

test("the deployment's flags decide about ports, TLS, folders and networks", async () => {
  const flags = ["--bitcoin.testnet", "--no-rest-tls", "--restlisten=localhost:8081"];
  await using nodes = createNodePool({ flags: [...flags, "--lnddir=/data"] });
  const node = await nodes.node("SERVER_ACTIVE");
  assert.deepEqual([node.ports.rest, node.connects(8080)], [8081, false]);
  const plain = await node.rest(get("/v1/state", { isTls: false }));
  assert.equal(typeof plain === "string" ? plain : plain.body, '{"state":"SERVER_ACTIVE"}');
  const lncli = async (...argv: string[]) => (await node.lncli(argv, call)).stderr;
  assert.match(await lncli("state"), /open \/root\/\.lnd\/tls\.cert: no such file/);
  assert.match(await lncli("--lnddir=/data", "getinfo"), /mainnet\/admin\.macaroon: no such file/);
  assert.equal(await lncli("--lnddir=/data", "--network=testnet", "getinfo"), "");
});

test("only settings that change a probe's answers reach a played node, and none that lnd refuses", async () => {
  const flagsOf = (settings: string) => {
    const entries = settings.split(" ").map((setting) => {
      const [name = "", value = ""] = setting.split("=");
      return {
        name,
        value,
        position: onLine(1),
        namePosition: onLine(1),
        valuePosition: onLine(1),
      };
    });
    return toNodeFlags(entries).join(" ");
  };
  await assertRows(flagsOf, [
    ["norest nolisten=false alias=a", "--norest"],
    ["lnddir=/a datadir=$B", "--lnddir=/a"],
    ["rpclisten=0.0.0.0:1 restlisten=a", "--rpclisten=127.0.0.1:1"],
    ["bitcoin.mainnet bitcoin.regtest", ""],
  ]);
});

test("lncli finds lnd's files at any path, unless the deployment says where they are", async () => {
  const config = readConfig(["--bitcoin.regtest"]);
  const paths = [
    config.tls.certPath,
    config.macaroons.paths.admin,
    `${config.networkDir}/readonly.macaroon`,
  ];
  const files = new Map(paths.map((path) => [path, Buffer.from(path.replace(/.*\//, ""))]));
  const found = ([path = "", ...flags]: string[]) => {
    try {
      return clientFiles({ files, config }, flags).read(path)?.toString();
    } catch {
      return undefined;
    }
  };
  const onMainnet = "/a/chain/bitcoin/mainnet/admin.macaroon";
  await assertRows(found, [
    [["/a/c.pem"], "tls.cert"],
    [["/a/c.pem", "--lnddir=/b"], undefined],
    [["/a/readonly.macaroon", "--lnddir=/b"], "readonly.macaroon"],
    [["/a/my.macaroon", "--bitcoin.regtest"], "admin.macaroon"],
    [["/a/my.macaroon", "--lnddir=/b", "--bitcoin.regtest"], undefined],
    [[onMainnet], "admin.macaroon"],
    [[onMainnet, "--bitcoin.regtest"], undefined],
  ]);
});
