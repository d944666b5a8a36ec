import assert from "node:assert/strict";
import { after, test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { Ledger } from "@leaderlab/ledger";
import { runBitcoinCli } from "./bitcoin-cli.ts";
import { startBitcoind } from "./server.ts";

const credentials = { user: "me", password: "se:cret" };
const ledger = new Ledger(() => 1_766_000_000_000);
let saveError: Error | undefined;
const save = () => saveError && Promise.reject(saveError);
const server = await startBitcoind({ ledger, port: 0, ...credentials, save });
after(server.stop);

/** Returns the exit code, followed by stdout and stderr. */
async function cli(...argv: string[]): Promise<string> {
  let output = "";
  const write = (text: string) => {
    output += text;
  };
  const defaults = { url: server.url, ...credentials };
  const code = await runBitcoinCli(argv, {
    clock: createVirtualClock(),
    defaults,
    out: write,
    err: write,
  });
  return `${code} ${output}`;
}

test("results are printed as bitcoin-cli prints them", async () => {
  assert.equal(await cli("-regtest", "getbalance"), "0 5000.00000000\n");
  assert.equal(await cli("--chain=regtest", "listwallets"), "0 [\n]\n");
  assert.equal(await cli("addnode", "a", "onetry"), "0 ");
  assert.equal(await cli("getblockhash", "100"), `0 ${ledger.chain.tip.hash}\n`);
  assert.equal(
    await cli("estimatesmartfee", "1"),
    '0 {\n  "feerate": 0.00001000,\n  "blocks": 2\n}\n',
  );
});

test("-generate, -named and -rpcwallet work together", async () => {
  for (const name of ["7", "a b/%"]) await cli("createwallet", name);
  assert.match(
    await cli("-generate"),
    /^19 error code: -19\nerror message:\nMultiple .* "-rpcwallet=<walletname>"/,
  );
  const { address, blocks } = JSON.parse(
    (await cli("-rpcwallet=a b/%", "-generate", "101")).slice(2),
  );
  assert.deepEqual([blocks.length, blocks.at(-1)], [101, ledger.chain.tip.hash]);
  assert.match(
    await cli("-rpcwallet=a b/%", "-named", "sendtoaddress", address, "amount=1", "comment=a=1"),
    /^0 [\da-f]{64}\n$/,
  );
  assert.match(await cli("-rpcwallet=a b/%", "listtransactions", "*", "1"), /"comment": "a=1"/);
  assert.equal(await cli("-rpcwallet=7", "getbalance"), "0 0.00000000\n");
});

test("errors have bitcoin-cli's texts and exit codes", async () => {
  for (const [line, expected] of [
    ["getblockhash -1", /^8 error code: -8\nerror message:\nBlock height out of range\n$/],
    ["getblockhash x", /^1 error: Error parsing JSON: x\n$/],
    ["dumpprivkey", /^89 error code: -32601\n.*\n.*dumpprivkey/],
    ["-regtest", /^1 error: too few parameters/],
    ["-generate 0", /^1 error: the first argument/],
    ["-rpcpassword=no getblockcount", /^1 error: Authorization failed/],
    [
      "-rpcpasword=secret getblockcount",
      /^1 Error parsing command line arguments: Invalid parameter -rpcpasword\n$/,
    ],
    ["-chain=main getblockcount", /^1 error: leaderlab does not simulate -chain=main/],
    ["-rpcport=65536 getblockcount", /^1 error: Invalid port provided in -rpcport: 65536/],
  ] as const) {
    assert.match(await cli(...line.split(" ")), expected);
  }
});

test("-rpcwait waits for a lab to appear, until -rpcwaittimeout", async () => {
  const run = async (readyAtMs: number, ...flags: string[]) => {
    let [nowMs, output] = [0, ""];
    const write = (text: string) => {
      output += text;
    };
    const sleep = async (ms: number) => {
      nowMs += ms;
    };
    const code = await runBitcoinCli([...flags, "getblockchaininfo"], {
      clock: {
        setTimer: (...args) => createVirtualClock().setTimer(...args),
        now: () => nowMs,
        sleep,
      },
      defaults: async () => (nowMs < readyAtMs ? "no lab" : { url: server.url, ...credentials }),
      out: () => {},
      err: write,
    });
    return `${code} after ${nowMs} ${output}`.trim();
  };
  assert.equal(await run(5000), "1 after 0 error: no lab");
  assert.equal(await run(5000, "-rpcwait"), "0 after 5000");
  assert.equal(
    await run(5000, "-rpcwait", "-rpcwaittimeout=2"),
    "1 after 2000 error: timeout on transient error: no lab",
  );
  assert.equal(await run(0, "-rpcconnect=bitcoind", "-rpcport=1", "-rpcuser=x"), "0 after 0");
});

test("-getinfo summarizes the chain and the wallet", async () => {
  await cli("createwallet", "8");
  const info = await cli("-rpcwallet=8", "-getinfo");
  assert.match(info, /^0 Chain: regtest\nBlocks: \d+\n.*\nWallet: 8\n.*\nBalance: 0.00000000\n/s);
  assert.ok(info.includes(`Blocks: ${ledger.chain.tip.height}\n`), info);
});

test("a call whose changes cannot be saved is not acknowledged", async (context) => {
  saveError = new Error("no space left");
  context.after(() => {
    saveError = undefined;
  });
  assert.equal(await cli("createwallet", "lost"), "1 error: Server response: no space left\n");
});

test("the server answers only authenticated POST requests on bitcoind's paths", async () => {
  const authorization = `Basic ${btoa("me:se:cret")}`;
  const statusOf = async (path: string, init: RequestInit) => {
    const response = await fetch(server.url + path, {
      method: "POST",
      headers: { authorization },
      ...init,
    });
    await response.text();
    return response.status;
  };
  const body = '{"method":"getblockcount"}';
  assert.equal(await statusOf("/", { body }), 200);
  assert.equal(await statusOf("/", { body, headers: {} }), 401);
  assert.equal(
    await statusOf("/", { body, headers: { authorization, "sec-fetch-site": "cross-site" } }),
    403,
  );
  assert.equal(await statusOf("/", { method: "GET" }), 405);
  assert.equal(await statusOf("/rest/chaininfo.json", { body }), 404);
  assert.equal(await statusOf("/wallet/%", { body }), 200);
});
