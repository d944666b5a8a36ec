import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";
import { freePorts } from "../harness/lab-command.ts";
import { leaderlab } from "../harness/leaderlab.ts";
import { rest } from "../harness/lnd-peer.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const timeout = 240_000;

interface Place {
  readonly restAddress: string;
  readonly macaroonPath: string;
}

interface Places {
  readonly apiUrl: string;
  readonly nodes: readonly Place[];
  readonly peers: readonly Place[];
}

/** Runs a command to completion. */
async function run(...words: readonly string[]): Promise<{ code: number | null; output: string }> {
  await using command = leaderlab(words);
  const { code } = await command.ended;
  return { code, output: command.output };
}

async function read(response: Response): Promise<Record<string, unknown>> {
  return (await response.json()) as Record<string, unknown>;
}

describe("leaderlab up with a Lightning network", { timeout, concurrency: 2 }, () => {
  test("peers and channels are created from flags and a file; mine and fund change the chain", async () => {
    using folder = temporaryFolder();
    const file = join(folder.path, "network.yaml");
    const lines = ["peers: [carol]", "channels:", "  - { from: bob, to: carol, capacity: 500000 }"];
    // Use a BOM and CRLF line endings, as Windows editors do.
    writeFileSync(file, `\uFEFF${lines.join("\r\n")}\r\n`);
    const asked = ["--nodes", "1", "--peers", "bob", "--channel", "lnd:bob=1000000,300000"];
    await using up = leaderlab(["up", "--json", ...asked, "--network", file, ...freePorts]);
    const { webUrl: api, peers } = JSON.parse(await up.line(/"kind":"ready"/));
    assert.deepEqual(
      peers.map(({ name }: { readonly name: string }) => name),
      ["bob", "carol"],
    );
    const tip = async () => (await read(await fetch(`${api}api/chain`)))["height"];
    const before = await tip();
    const mined = await run("mine", "6", "--api", api);
    assert.equal(mined.code, 0);
    assert.match(mined.output, new RegExp(`^block ${Number(before) + 6}, [0-9a-f]{64}`));
    const paid = await run("fund", "carol", "0.5btc", "--api", api);
    assert.match(paid.output, /^carol got 50000000 satoshis: [0-9a-f]{64}/);
    assert.equal(await tip(), Number(before) + 7);

    const open = (order: object) =>
      fetch(`${api}api/channels`, {
        method: "POST",
        headers: { "Content-Type": "application/json" },
        body: JSON.stringify(order),
      });
    const opened = await open({ from: "carol", to: "lnd", capacity: 200_000 });
    assert.equal(opened.status, 201);
    assert.match(String((await read(opened))["channelPoint"]), /^[0-9a-f]{64}:\d+$/);
    const refused = await open({ from: "carol", to: "dave", capacity: 200_000 });
    assert.equal(refused.status, 400);
    assert.match(
      String((await read(refused))["error"]),
      /there is no node dave, only lnd, bob, carol/,
    );
    for (const [words, reason] of [
      [["fund", "dave", "1btc"], /dave is neither a node \(lnd, bob, carol\) nor an address/],
      [["fund", "bob", "5"], /from 1000 satoshis/],
      [["mine", "5000"], /from 1 to 1000/],
    ] as const) {
      const { code, output } = await run(...words, "--api", api);
      assert.equal(code, 2);
      assert.match(output, reason);
    }
  });

  test("with two leaders on one database, one that pays before it notices the other loses the channel", async () => {
    const shape = ["--db", "postgres", "--no-election", "--nodes", "2"];
    const network = ["--peers", "bob", "--channel", "lnd:bob=1000000"];
    await using up = leaderlab(["up", "--json", ...shape, ...network, ...freePorts]);
    const { nodes, peers, apiUrl } = JSON.parse(await up.line(/"kind":"ready"/)) as Places;
    await up.line(/"kind":"state","node":"lnd-2","state":"SERVER_ACTIVE"/);
    const [bob] = peers;
    const macaroonPath = nodes[0]?.macaroonPath ?? "";
    const ask = async (node: Place | undefined, path: string, body?: object) => {
      const at = { restPort: Number(node?.restAddress.split(":").at(-1)), rpcPort: 0 };
      const own = node === bob ? (bob?.macaroonPath ?? "") : macaroonPath;
      const macaroon = readFileSync(own).toString("hex");
      const method = body === undefined ? "GET" : "POST";
      return (await rest(at, path, { method, macaroon, body })).body;
    };
    const payFrom = async (node: Place | undefined) => {
      const { payment_request } = JSON.parse(await ask(bob, "/v1/invoices", { value: "5000" }));
      const order = { payment_request, timeout_seconds: 5, fee_limit_sat: "100" };
      return ask(node, "/v2/router/send", order);
    };
    await run("time", "pause", "--api", apiUrl);
    for (const node of nodes) {
      await run("time", "advance", "3s", "--api", apiUrl);
      assert.match(await payFrom(node), /SUCCEEDED/);
    }
    const late = payFrom(nodes[0]);
    await up.line(/"kind":"channelClosed"/);
    await run("time", "resume", "--api", apiUrl);
    assert.match(await late, /FAILED/);
    const pending = await ask(bob, "/v1/channels/pending");
    assert.match(pending, /"closing_txid":"[0-9a-f]{64}"/);
    assert.match(await ask(bob, "/v1/channels"), /"channels": ?\[\]/);
  });

  test("a lab that pays through a folder has no chain, and says how to get one", async () => {
    using folder = temporaryFolder();
    await using up = leaderlab([
      "up",
      "--json",
      "--nodes",
      "1",
      `--lightning-network=${folder.path}`,
      ...freePorts,
    ]);
    const { webUrl: api } = JSON.parse(await up.line(/"kind":"ready"/));
    const { code, output } = await run("mine", "--api", api);
    assert.equal(code, 1);
    assert.match(output, /this lab has no chain; .*leave out --lightning-network/);
  });

  test("a mistake in a flag or in the file is reported, and nothing starts", async () => {
    using folder = temporaryFolder();
    const file = join(folder.path, "network.yaml");
    writeFileSync(file, "peers: [bob]\nchannels:\n  - { from: bob, to: lnd, capacty: 5 }\n");
    for (const [flags, reason] of [
      [["--channel", "lnd:bob=1000000"], /names bob; add it to --peers/],
      [["--peers", "bob", "--channel", "lnd-bob"], /--channel/],
      [["--peers", "lnd"], /other than lnd/],
      [["--network", file], /network\.yaml.*channels/s],
      [["--network", join(folder.path, "none.yaml")], /none\.yaml/],
      [
        ["--peers", "bob", "--channel", "lnd:bob=30000,30000"],
        /a channel was refused: amount pushed/,
      ],
    ] as const) {
      const { code, output } = await run("up", "--nodes", "1", ...flags, ...freePorts);
      assert.match(output, reason);
      assert.equal(code, 2, output);
    }
  });
});
