import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { addressToScript, Ledger } from "@leaderlab/ledger";
import { foreign, now, start } from "./testing/start-rpc.ts";

test("requests get bitcoind's envelopes and HTTP statuses", async () => {
  const { handle } = start();
  const v1Error = (code: number, message: string, id = "null") =>
    `{"result":null,"error":{"code":${code},"message":"${message}"},"id":${id}}`;
  for (const [request, status, body] of [
    [
      '{"id":9007199254740993,"method":"getblockcount"}',
      200,
      '{"result":100,"error":null,"id":9007199254740993}',
    ],
    [
      '{"jsonrpc":"2.0","id":"a","method":"getblockcount"}',
      200,
      '{"jsonrpc":"2.0","result":100,"id":"a"}',
    ],
    ['{"jsonrpc":"2.0","method":"getblockcount"}', 204, ""],
    [
      '{"id":1,"method":"getblockhash","params":[101]}',
      500,
      v1Error(-8, "Block height out of range", "1"),
    ],
    [
      '{"jsonrpc":"2.0","id":1,"method":"getblockhash","params":[101]}',
      200,
      '{"jsonrpc":"2.0","error":{"code":-8,"message":"Block height out of range"},"id":1}',
    ],
    ['{"id":1}', 400, v1Error(-32600, "Missing method", "1")],
    [
      '{"id":1,"method":"help","params":1}',
      400,
      v1Error(-32600, "Params must be an array or object", "1"),
    ],
    ["{", 500, v1Error(-32700, "Parse error")],
    ["7", 500, v1Error(-32700, "Top-level object parse error")],
    ["[]", 200, "[]"],
    ['[{"jsonrpc":"2.0","method":"help"}]', 204, ""],
    [
      '[{"id":1,"method":"getblockcount"},{"id":2}]',
      200,
      `[{"result":100,"error":null,"id":1},${v1Error(-32600, "Missing method", "2")}]`,
    ],
  ] as const) {
    const reply = await handle(request);
    assert.deepEqual([reply.status, reply.body.trimEnd()], [status, body], request);
  }
  for (const method of ["gettxoutproof", "constructor"]) {
    const { status, body } = await handle(`{"method":"${method}"}`);
    assert.equal(status, 404);
    assert.match(body, new RegExp(`-32601.*does not simulate ${method}`));
  }
});

test("invalid arguments get bitcoind's codes and messages", async () => {
  const { fail, call, ledger } = start();
  await call("addnode", ["a", "add"]);
  for (const [method, params, error] of [
    ["getblock", [], /^-1 getblock "blockhash" \( verbosity \)$/],
    [
      "getblockhash",
      ["1"],
      /^-3 Wrong type passed:\n\{\n {4}"Position 1 \(height\)": "JSON value of type string is not of expected type number"\n\}$/,
    ],
    ["getblockhash", [1.5], /^-1 JSON integer out of range/],
    ["getblockhash", { hight: 1 }, /^-8 Unknown named parameter hight/],
    ["getblockhash", { args: [1], height: 1 }, /^-8 Parameter height specified twice/],
    ["getblock", ["ab"], /^-8 blockhash must be of length 64 \(not 2, for 'ab'\)/],
    ["getblock", ["0".repeat(64)], /^-5 Block not found/],
    [
      "generatetoaddress",
      [1, "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4"],
      /^-5 Error: Invalid address/,
    ],
    ["generatetoaddress", [2_000_000_000, foreign], /^-8 .* more than 10000 blocks/],
    ["sendtoaddress", ["x", 1], /^-5 Invalid Bitcoin address: x/],
    ["sendtoaddress", [foreign, 0.1 + 0.2], /^-3 Invalid amount/],
    ["sendtoaddress", [foreign, -1], /^-3 Amount out of range/],
    ["sendtoaddress", [foreign, true], /^-3 Amount is not a number or string/],
    ["sendtoaddress", [foreign, "0.00000293"], /^-6 Transaction amount too small/],
    ["sendtoaddress", [foreign, 5001], /^-6 Insufficient funds/],
    [
      "sendtoaddress",
      { address: foreign, amount: 1e-5, subtractfeefromamount: true, fee_rate: 25 },
      /^-6 .* too small to pay the fee/,
    ],
    [
      "sendtoaddress",
      { address: foreign, amount: 1, fee_rate: 1, conf_target: 2 },
      /^-8 Cannot specify both/,
    ],
    ["estimatesmartfee", [0], /^-8 Invalid conf_target, must be between 1 and 1008/],
    ["getnewaddress", ["", "x"], /^-5 Unknown address type 'x'/],
    ["getbalance", ["x"], /^-32 dummy first argument/],
    ["gettransaction", ["0".repeat(64)], /^-5 Invalid or non-wallet/],
    ["createwallet", ["w", true], /^-8 .* createwallet with disable_private_keys/],
    ["addnode", ["a", "add"], /^-23 /],
    ["addnode", ["b", "remove"], /^-24 /],
  ] as const) {
    assert.match(await fail(method, params), error);
  }
  assert.deepEqual([ledger.chain.tip.height, ledger.chain.mempool], [100, []]);
});

test("the default wallet serves until one is created, and then bitcoind's rules apply", async () => {
  const { call, fail } = start();
  assert.deepEqual([await call("getbalance"), await call("listwallets")], [5000, []]);
  assert.deepEqual(await call("createwallet", ["a"]), { name: "a" });
  assert.equal(await call("getbalance"), 0);
  assert.match(await fail("createwallet", ["a"]), /^-4 .*Database already exists/);
  assert.match(await fail("loadwallet", ["a"]), /^-35 Wallet "a" is already loaded/);
  assert.match(await fail("loadwallet", ["b"]), /^-18 .*Path does not exist/);
  assert.match(await fail("getbalance", [], "b"), /^-18 Requested wallet/);
  await call("createwallet", ["b"]);
  assert.match(await fail("getbalance"), /^-19 /);
  for (const name of ["a", "b"]) await call("unloadwallet", [], name);
  assert.match(await fail("getbalance"), /^-18 No wallet is loaded/);
  assert.equal(await call("getbalance", [], ""), 5000);
});

test("a reward matures after 101 confirmations, on each type of address", async () => {
  const { call, fail } = start();
  await call("createwallet", ["miner"]);
  for (const type of ["bech32", "bech32m", "p2sh-segwit"]) {
    await call("generatetoaddress", [1, await call("getnewaddress", ["", type])]);
  }
  await call("generatetoaddress", [97, foreign]);
  assert.deepEqual((await call("getbalances")).mine, {
    trusted: 0,
    untrusted_pending: 0,
    immature: 150,
  });
  assert.match(await fail("sendtoaddress", [foreign, 1]), /^-6 /);
  await call("generatetoaddress", [1, foreign]);
  const categories = (await call("listtransactions")).map(
    (entry: { category: string }) => entry.category,
  );
  assert.deepEqual(categories, ["generate", "immature", "immature"]);
  await call("generatetoaddress", [2, foreign]);
  await call("sendtoaddress", { address: foreign, amount: 150, subtractfeefromamount: true });
  assert.equal(await call("getbalance"), 0);
});

test("a payment is pending for its recipient until it is mined, and pays the given fee rate", async () => {
  const { call } = start();
  await call("createwallet", ["shop"]);
  const address = await call("getnewaddress", ["till"]);
  const txid = await call(
    "sendtoaddress",
    { address, amount: "1.5", fee_rate: 25, comment: "rent" },
    "",
  );
  assert.deepEqual(await call("getrawmempool"), [txid]);
  assert.deepEqual((await call("getbalances")).mine, {
    trusted: 0,
    untrusted_pending: 1.5,
    immature: 0,
  });
  const { vsize } = await call("getrawtransaction", [txid, true]);
  const sent = await call("gettransaction", [txid], "");
  assert.ok(Math.abs(-sent.fee * 1e8 - 25 * vsize) <= 26, `${sent.fee} for ${vsize} vbytes`);
  assert.deepEqual(
    [sent.amount, sent.comment, sent.trusted, sent.details.length],
    [-1.5, "rent", true, 1],
  );
  const [hash] = await call("generatetoaddress", [1, foreign]);
  const [{ category, amount, label, confirmations, blockhash, blockindex }] = await call(
    "listtransactions",
    ["till"],
  );
  assert.deepEqual(
    [category, amount, label, confirmations, blockhash, blockindex],
    ["receive", 1.5, "till", 1, hash, 1],
  );
  assert.deepEqual(
    [await call("getbalance", ["*", 1]), await call("getbalance", ["*", 2])],
    [1.5, 0],
  );
});

test("subtracting the fee costs the sender exactly the amount", async () => {
  const { call, ledger } = start();
  await call("sendtoaddress", [foreign, 1, "", "", true]);
  assert.equal(await call("getbalance"), 4999);
  const [{ amount = 0n } = {}] = ledger.chain.coinsOf(addressToScript(foreign) ?? "");
  assert.ok(amount < 100_000_000n && amount > 99_999_000n);
});

test("a block's fields agree with its bytes and its neighbours", async () => {
  const { call } = start();
  await call("sendtoaddress", [foreign, 1]);
  const [hash, next] = await call("generatetoaddress", [2, foreign]);
  const block = await call("getblock", { blockhash: hash, verbose: 3 });
  const hex = await call("getblock", [hash, false]);
  assert.deepEqual(
    [
      block.height,
      block.confirmations,
      block.nTx,
      block.size,
      block.nextblockhash,
      block.previousblockhash,
    ],
    [101, 2, 2, hex.length / 2, next, await call("getblockhash", [100])],
  );
  assert.equal(block.weight, 4 * 81 + block.tx[0].weight + block.tx[1].weight);
  assert.ok(hex.startsWith(await call("getblockheader", [hash, false])));
  assert.equal(block.tx[1].vin[0].prevout.value, 50);
  const { scriptPubKey } = block.tx[1].vout.find(({ value }: { value: number }) => value === 1);
  assert.deepEqual([scriptPubKey.address, scriptPubKey.type], [foreign, "witness_v0_keyhash"]);
  assert.match(scriptPubKey.asm, /^0 751e76/);
  const genesis = await call("getblockheader", [await call("getblockhash", [0])]);
  assert.equal(
    genesis.merkleroot,
    "4a5e1e4baab89f3a32518a88c31bc87f618f76673e2cc77ab2127b7afdeda33b",
  );
  const { blocks, bestblockhash, chain } = await call("getblockchaininfo");
  assert.deepEqual([blocks, bestblockhash, chain], [102, next, "regtest"]);
});

test("a restart keeps wallets and never repeats an address, and loads only those that ask for it", async () => {
  const before = start();
  await before.call("createwallet", { wallet_name: "auto", load_on_startup: true });
  const address = await before.call("getnewaddress");
  await before.call("createwallet", ["manual"]);
  await before.call("sendtoaddress", [address, 2], "");
  await before.call("generatetoaddress", [1, foreign]);
  const records = before.ledger.takeChanges().map(([key, text = ""]) => [key, text] as const);
  const { call } = start(new Ledger(now, records));
  assert.deepEqual([await call("listwallets"), await call("getbalance")], [["auto"], 2]);
  assert.notEqual(await call("getnewaddress"), address);
  await call("sendtoaddress", [foreign, 1]);
  await call("loadwallet", ["manual"]);
});

test("a wallet in the format that was first saved still opens, with the same key", async () => {
  const ledger = new Ledger(now);
  const address = "bcrt1qk7zm2hyts53yg43722ytu60wf9s844ekhrc2xw";
  const script = addressToScript(address) ?? "";
  const record = { wallet: "old", lock: "witness", seed: "bitcoind wallet 1 ", label: "" };
  ledger.chain.bitcoindRecords
    .set("wallet old", { loadsOnStartup: true })
    .set(`address ${script}`, record);
  ledger.fund(script, 100_000n);
  const { call } = start(ledger);
  const txid = await call("sendtoaddress", [foreign, 0.0005]);
  const { vin } = await call("getrawtransaction", [txid, 1]);
  const keyHash = createHash("sha256").update(vin[0].txinwitness[1], "hex").digest();
  assert.equal(`0014${createHash("ripemd160").update(keyHash).digest("hex")}`, script);
});

test("an empty lab has no wallet until one is created or asked for an address", async () => {
  const { call, fail } = start(new Ledger(now, [], 0));
  assert.match(await fail("getwalletinfo"), /^-18 No wallet is loaded/);
  await call("generatetoaddress", [101, await call("getnewaddress")]);
  assert.equal(await call("getbalance"), 50);
});

test("settxfee sets the rate of a wallet's payments", async () => {
  const { call } = start();
  await call("settxfee", [0.0002]);
  const { fees, vsize } = await call("getmempoolentry", [
    await call("sendtoaddress", [foreign, 1]),
  ]);
  assert.equal(Math.round((fees.base * 1e8) / vsize), 20);
});
