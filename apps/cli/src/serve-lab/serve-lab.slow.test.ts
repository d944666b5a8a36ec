import assert from "node:assert/strict";
import { request } from "node:http";
import { type AddressInfo, createServer } from "node:net";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { createFakeTerminal } from "@leaderlab/lncli/testing";
import { readCommandLine } from "../command-line/command-line.ts";
import { runCommand } from "../run-command.ts";
import { runAt } from "../testing/fake-terminal.ts";

interface Described {
  readonly name: string;
  readonly state: string;
  readonly rest: string;
  readonly rpc: string;
  readonly lndDir: string;
}

/** One request to the port at which states are changed. */
function call(url: string, method = "GET", body = "", headers: Record<string, string> = {}) {
  return new Promise<{ status: number | undefined; body: unknown }>((resolve, reject) => {
    const outgoing = request(url, { method, headers, agent: false }, async (incoming) => {
      let text = "";
      for await (const chunk of incoming) text += chunk;
      resolve({ status: incoming.statusCode, body: JSON.parse(text) });
    });
    outgoing.on("error", reject);
    outgoing.end(body);
  });
}

async function serve(argv: readonly string[]) {
  const terminal = createFakeTerminal({ clock: createRealClock() });
  const ended = runCommand(["serve-lab", ...argv], terminal);
  await terminal.shows("ready");
  return {
    terminal,
    stop: () => {
      terminal.signal("SIGINT");
      return ended;
    },
  };
}

const parseState = (node: Described) =>
  runAt(
    ["lncli", `--rpcserver=${node.rpc}`, `--lnddir=${node.lndDir}`, "--network=regtest", "state"],
    {
      clock: createRealClock(),
    },
  );

test("nodes are held in the given states at the given ports, and can be changed while it runs", async () => {
  const { terminal, stop } = await serve([
    "--json",
    "--ports",
    "first:SERVER_ACTIVE,second:waiting_to_start=0/0",
  ]);
  const { control, places } = JSON.parse(terminal.stdout) as {
    control: string;
    places: Described[];
  };
  const [first, second] = places;
  assert.ok(first !== undefined && second !== undefined);
  assert.deepEqual([second.name, second.state], ["second", "WAITING_TO_START"]);
  assert.match((await parseState(first)).stdout, /"SERVER_ACTIVE"/);
  assert.match((await parseState(second)).stdout, /"WAITING_TO_START"/);
  const moved = await call(`${control}/places/second`, "POST", '{"state":"RPC_ACTIVE"}');
  assert.deepEqual(moved, { status: 200, body: { ...second, state: "RPC_ACTIVE" } });
  assert.match((await parseState(second)).stdout, /"RPC_ACTIVE"/);
  assert.match(terminal.stdout, /\{"kind":"state","name":"second","state":"RPC_ACTIVE"/);
  const listed = await call(`${control}/places`);
  assert.deepEqual(listed, { status: 200, body: [first, moved.body] });
  assert.deepEqual(await call(`${control}/places/first`), { status: 200, body: first });

  const refusals = [
    [["/places/third"], 404, /unknown node third; the nodes are first, second/],
    [["/nowhere"], 404, /unknown path \/nowhere/],
    [["/places", "POST"], 405, /supports only GET/],
    [["/places/first", "PUT"], 405, /GET or POST/],
    [
      ["/places/first", "POST", '{"state":"SLEEPING"}'],
      400,
      /unknown state "SLEEPING"; states: WAITING/,
    ],
    [["/places/first", "POST", "{}"], 400, /expected a body such as/],
    [["/places/first", "POST", "null"], 400, /expected a body such as/],
    [["/places/first", "POST", "7"], 400, /expected a body such as/],
    [["/places/first", "POST", "x".repeat(4096)], 400, /JSON/],
    [["/places/first", "POST", "x".repeat(4097)], 400, /too large/],
  ] as const;
  for (const [[path, ...rest], status, message] of refusals) {
    const refused = await call(control + path, ...rest);
    assert.equal(refused.status, status, path);
    assert.match((refused.body as { error: string }).error, message);
  }
  const page = await call(`${control}/places`, "GET", "", { origin: "http://example.com" });
  assert.equal(page.status, 403);
  assert.deepEqual(await stop(), { code: 0 });
});

test("without a list every state is served, as a table", async () => {
  const { terminal, stop } = await serve([]);
  const lines = terminal.stdout.split("\n");
  assert.match(lines[0] ?? "", /^name +state +REST +gRPC +lnd's folder$/);
  assert.match(lines[13] ?? "", /^lnd-13 +slow +127\.0\.0\.1:\d+ +127\.0\.0\.1:\d+ +\//);
  assert.equal(lines[1]?.indexOf("127.0.0.1"), lines[0]?.indexOf("REST"));
  assert.match(lines[14] ?? "", /^lnd-14 +syncing /);
  assert.match(lines[15] ?? "", /^ready: POST to http:\/\/127\.0\.0\.1:\d+\/places\/NAME/);
  assert.deepEqual(await stop(), { code: 0 });
});

test("a taken port is named, with exit code 1", async () => {
  const taken = createServer();
  await new Promise<void>((resolve) => taken.listen(0, "127.0.0.1", resolve));
  const { port } = taken.address() as AddressInfo;
  for (const state of ["LOCKED", "hanging", "SERVER_ACTIVE"]) {
    const outcome = await runAt(["serve-lab", "--ports", `${state}=${port}`], {
      clock: createRealClock(),
    });
    assert.deepEqual(outcome.ending, { code: 1 });
    assert.match(outcome.stderr, new RegExp(`cannot listen on port ${port}\\b`));
  }
  taken.close();
});

test("bad input gives exit code 2 and a message with the valid values", async () => {
  const refusals = [
    [["--ports", "SLEEPING=1"], /unknown state "SLEEPING"; states: WAITING_TO_START/],
    [["--ports", "LOCKED=1/2/3"], /takes \[NAME:\]STATE=REST\[\/GRPC\]/],
    [["--ports", "LOCKED=70000"], /whole number from 0 to 65535/],
    [["--ports", "LOCKED=8080/8080"], /port 8080 is given twice/],
    [["--ports", "a:LOCKED,a:LOCKED"], /two nodes are named a/],
    [["--ports", "LOCKED", "--states", "LOCKED"], /--ports cannot be combined with --states/],
    [["--states", "LOCKED,"], /unknown state ""/],
    [["--rest-port", "65530"], /--rest-port takes a whole number/],
    [["--slow", "0"], /--slow takes a duration from 1ms/],
    [["--wrong"], /Unknown option '--wrong'/],
  ] as const;
  for (const [argv, message] of refusals) {
    const outcome = await runAt(["serve-lab", ...argv]);
    assert.deepEqual(outcome.ending, { code: 2 }, argv.join(" "));
    assert.match(outcome.stderr, message);
  }
  const help = await runAt(["serve-lab", "--help"]);
  assert.deepEqual(help.ending, { code: 0 });
  assert.match(help.stdout, /^Usage: leaderlab serve-lab/);
});

test("ports count up from the first", async () => {
  const { serveLabCommandLine } = await import("./serve-lab-options.ts");
  const options = readCommandLine(serveLabCommandLine, [
    "--states",
    "LOCKED,slow",
    "--rest-port",
    "8080",
    "--rpc-port",
    "10009",
  ]);
  assert.ok(options !== "help");
  assert.deepEqual(options.nodes, [
    { name: "lnd-1", state: "LOCKED", ports: { rest: 8080, rpc: 10_009 } },
    { name: "lnd-2", state: "slow", ports: { rest: 8081, rpc: 10_010 } },
  ]);
});
