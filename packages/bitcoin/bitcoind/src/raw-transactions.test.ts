import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { addressToScript, scriptToAddress } from "@leaderlab/ledger";
import { foreign, start } from "./testing/start-rpc.ts";

const hash = (hex: string) => createHash("sha256").update(hex, "hex").digest("hex");
const littleEndian = (value: number, bytes: number) =>
  Buffer.from(value.toString(16).padStart(2 * bytes, "0"), "hex")
    .reverse()
    .toString("hex");
const withLength = (hex: string) => littleEndian(hex.length / 2, 1) + hex;
/** OP_2 OP_EQUAL: a script that is spent by revealing the number 2. */
const puzzle = "5287";
const lock = `0020${hash(puzzle)}`;

/** Serializes a spend of the first output of a transaction. */
function spend(txid: string, changes: object = {}): string {
  const defaults = {
    amount: 99_000,
    script: lock,
    witness: ["02", puzzle],
    version: 2,
    lockTime: 0,
    sequence: 0,
  };
  const { amount, script, witness, version, lockTime, sequence } = { ...defaults, ...changes };
  return [
    `${littleEndian(version, 4)}0001`,
    `01${Buffer.from(txid, "hex").reverse().toString("hex")}0000000000${littleEndian(sequence, 4)}`,
    `01${littleEndian(amount, 8)}${withLength(script)}`,
    littleEndian(witness.length, 1) + witness.map(withLength).join(""),
    littleEndian(lockTime, 4),
  ].join("");
}

/** Starts a bitcoind whose chain has 100,000 satoshis locked to a script. */
function startFunded(script = lock) {
  const rpc = start();
  const idOf = async (hex: string): Promise<string> =>
    (await rpc.call("decoderawtransaction", [hex])).txid;
  return { ...rpc, idOf, parent: rpc.ledger.fund(script, 100_000n).txid };
}

test("a raw transaction moves through the mempool into a block", async () => {
  const { call, fail, ledger, parent, idOf } = startFunded();
  const hex = spend(parent);
  const {
    txid,
    hash: wtxid,
    vsize,
    vin,
    vout,
    hex: repeated,
  } = await call("decoderawtransaction", [hex]);
  assert.deepEqual([vsize, vin[0].txinwitness, repeated], [96, ["02", puzzle], undefined]);
  assert.equal(vout[0].scriptPubKey.address, scriptToAddress(lock));
  const fees = { base: 0.00001, "effective-feerate": 0.00010416, "effective-includes": [wtxid] };
  assert.deepEqual(await call("testmempoolaccept", [[hex]]), [
    { txid, wtxid, allowed: true, vsize, fees },
  ]);
  assert.deepEqual(await call("getrawmempool"), []);

  for (const _attempt of [1, 2]) assert.equal(await call("sendrawtransaction", [hex]), txid);
  assert.equal(
    (await call("testmempoolaccept", [[hex]]))[0]["reject-reason"],
    "txn-already-in-mempool",
  );
  const confirmationsOf = async (...params: unknown[]) =>
    (await call("gettxout", params))?.confirmations;
  assert.deepEqual(
    await Promise.all([
      confirmationsOf(parent, 0),
      confirmationsOf(parent, 0, false),
      confirmationsOf(txid, 0),
      confirmationsOf(txid, 0, false),
      confirmationsOf(txid, 1),
    ]),
    [undefined, 1, 0, undefined, undefined],
  );
  const child = await call("sendrawtransaction", [spend(txid, { amount: 97_000 })]);
  const entry = await call("getmempoolentry", [txid]);
  assert.deepEqual(
    [entry.height, entry.ancestorcount, entry.descendantsize, entry.fees.descendant, entry.spentby],
    [101, 1, 192, 0.00003, [child]],
  );
  assert.deepEqual((await call("getrawmempool", [true]))[child].depends, [txid]);
  const { size, bytes, total_fee } = await call("getmempoolinfo");
  assert.deepEqual([size, bytes, total_fee], [2, 192, 0.00003]);
  const rival = spend(parent, { amount: 98_000 });
  assert.match(
    await fail("sendrawtransaction", [rival]),
    /^-26 insufficient fee, .* less fees than conflicting txs; 0.00002 < 0.00003$/,
  );

  ledger.mine(1);
  assert.equal(await fail("getmempoolentry", [txid]), "-5 Transaction not in mempool");
  assert.equal(await fail("sendrawtransaction", [rival]), "-25 bad-txns-inputs-missingorspent");
  assert.equal(
    await fail("sendrawtransaction", [spend(await idOf(hex), { amount: 97_000 })]),
    "-27 Transaction outputs already in utxo set",
  );
});

test("invalid transactions get Bitcoin Core's reasons, and stay out of the mempool", async () => {
  const { call, fail, ledger, parent } = startFunded();
  for (const [changes, expected] of [
    [
      { witness: ["03", puzzle] },
      /^-26 mempool-script-verify-flag-failed \(Script evaluated .*, input 0 of /,
    ],
    [{ witness: ["51"] }, /^-26 .*\(Witness program hash mismatch\)/],
    [{ witness: ["00".repeat(81), puzzle] }, /^-26 bad-witness-nonstandard$/],
    [{ amount: 200_000 }, /^-26 bad-txns-in-belowout, value in \(0.001\) < value out \(0.002\)$/],
    [{ amount: 99_999 }, /^-26 min relay fee not met, 1 < 96$/],
    [{ amount: 329 }, /^-26 dust$/],
    [{ script: "51" }, /^-26 scriptpubkey$/],
    [{ script: "6a0401020304" }, /^-25 Unspendable output exceeds/],
    [{ version: 4 }, /^-26 version$/],
    [{ version: 3 }, /^-8 leaderlab does not simulate .* version 3$/],
    [{ lockTime: 102 }, /^-26 non-final$/],
    [{ sequence: 2 }, /^-26 non-BIP68-final$/],
  ] as const) {
    assert.match(await fail("sendrawtransaction", [spend(parent, changes)]), expected);
  }
  assert.match(await fail("sendrawtransaction", [spend(parent), 0.0001]), /^-25 Fee exceeds/);
  assert.match(await fail("sendrawtransaction", [`${spend(parent)}00`]), /^-22 TX decode failed/);
  assert.equal(await fail("decoderawtransaction", ["zz"]), "-22 TX decode failed");
  const reward = ledger.mine(1, lock)[0]?.transactions[0]?.txid ?? "";
  assert.match(await fail("sendrawtransaction", [spend(reward), 0]), /^-26 .*coinbase at depth 1$/);
  assert.deepEqual(await call("getrawmempool"), []);
});

test("a script that cannot be verified is refused by name", async () => {
  const script = "51ab";
  const { fail, parent } = startFunded(`0020${hash(script)}`);
  const hex = spend(parent, { witness: [script] });
  const refusal = "-8 leaderlab does not simulate scripts with OP_CODESEPARATOR, as in input 0";
  assert.equal(await fail("sendrawtransaction", [hex]), refusal);
  assert.equal(await fail("testmempoolaccept", [[hex]]), refusal);
});

test("a package may spend its own outputs, and a mempool chain ends at 25", async () => {
  const { call, fail, parent, idOf } = startFunded();
  const first = spend(parent);
  const second = spend(await idOf(first), { amount: 98_000 });
  const verdicts = async (...hexes: string[]) =>
    (await call("testmempoolaccept", [hexes])).map(
      (result: Record<string, unknown>) =>
        result["package-error"] ?? result["reject-reason"] ?? result["allowed"],
    );
  assert.deepEqual(await verdicts(first, second), [true, true]);
  assert.deepEqual(await verdicts(second), ["missing-inputs"]);
  assert.equal((await verdicts(second, first))[0], "package-not-sorted");
  assert.equal((await verdicts(first, spend(parent, { amount: 5000 })))[0], "conflict-in-package");
  let txid = parent;
  for (let count = 1; count <= 25; count++)
    txid = await call("sendrawtransaction", [spend(txid, { amount: 100_000 - 200 * count })]);
  assert.match(
    await fail("sendrawtransaction", [spend(txid, { amount: 9000 })]),
    /too-long-mempool-chain/,
  );
});

test("each type of address can be mined to, listed and spent with a valid signature", async () => {
  const { call } = start();
  await call("createwallet", ["w"]);
  const types = ["legacy", "p2sh-segwit", "bech32", "bech32m"];
  const addresses = await Promise.all(types.map((type) => call("getnewaddress", [type, type])));
  assert.match(addresses.join(), /^[mn]\w+,2\w+,bcrt1q\w+,bcrt1p\w+$/);
  for (const address of addresses) await call("generatetoaddress", [1, address]);
  assert.deepEqual(await call("listunspent"), []);
  await call("generatetoaddress", [100, foreign]);
  const labelsOf = async (...params: unknown[]) =>
    (await call("listunspent", params)).map(({ label }: { label: string }) => label);
  assert.deepEqual(await labelsOf(), types);
  assert.deepEqual(await labelsOf(102, 103), types.slice(1, 3));
  assert.deepEqual(await labelsOf(0, 999, [addresses[3]]), ["bech32m"]);
  assert.deepEqual(await labelsOf(0, 999, [], true, { minimumSumAmount: 60 }), types.slice(0, 2));
  const nested = await call("getaddressinfo", [addresses[1]]);
  assert.deepEqual(
    [nested.ismine, nested.isscript, nested.script, nested.labels, nested.embedded.pubkey],
    [true, true, "witness_v0_keyhash", ["p2sh-segwit"], nested.pubkey],
  );
  assert.equal((await call("getaddressinfo", [foreign])).ismine, false);

  const { ledger, call: callSecond } = start();
  const hex = await call("getrawtransaction", [await call("sendtoaddress", [foreign, 199])]);
  for (const address of addresses) ledger.mine(1, addressToScript(address));
  ledger.mine(100);
  assert.equal((await callSecond("testmempoolaccept", [[hex]]))[0].allowed, true);
  assert.match(
    (await call("decoderawtransaction", [hex])).vin[0].scriptSig.asm,
    /^30\w+\[ALL\] 0[23]/,
  );
});

test("sendmany pays several addresses, which may share the fee", async () => {
  const { call, fail } = start();
  const [second, third] = [scriptToAddress(lock) ?? "", scriptToAddress(`0020${hash("")}`) ?? ""];
  const amounts = { [foreign]: 1, [second]: "2", [third]: 3 };
  const txid = await call("sendmany", { amounts, subtractfeefrom: [second, 0], fee_rate: 3 });
  const { vout } = await call("getrawtransaction", [txid, 1]);
  const fee = Math.round((await call("getmempoolentry", [txid])).fees.base * 1e8);
  assert.deepEqual(
    vout.map(({ value }: { value: number }) => Math.round(value * 1e8)),
    [1e8 - Math.ceil(fee / 2), 2e8 - Math.floor(fee / 2), 3e8, 44e8],
  );
  assert.equal(fee, 3 * 227);
  for (const [params, expected] of [
    [["x", amounts], /^-8 Dummy value/],
    [["", {}], /^-6 Transaction must have at least one recipient/],
    [["", { x: 1 }], /^-5 Invalid Bitcoin address: x/],
    [["", { [foreign]: 1, [foreign.toUpperCase()]: 1 }], /^-8 .* duplicated address/],
    [["", { [foreign]: 1 }, 1, "", [second]], /^-8 .* not found in tx outputs/],
    [["", { [foreign]: 9000 }], /^-6 Insufficient funds/],
  ] as const) {
    assert.match(await fail("sendmany", params), expected);
  }
});

test("validateaddress describes a valid address, and says what is wrong with another", async () => {
  const { call } = start();
  assert.deepEqual(await call("validateaddress", [foreign.toUpperCase()]), {
    isvalid: true,
    address: foreign,
    scriptPubKey: "0014751e76e8199196d454941c45d1b3a323f1433bd6",
    isscript: false,
    iswitness: true,
    witness_version: 0,
    witness_program: "751e76e8199196d454941c45d1b3a323f1433bd6",
  });
  for (const [address, error, error_locations = []] of [
    ["bcrt1q049edschfnwystcqnsvyfpj23mpsg3jcedq9xv", "Invalid Bech32 checksum", [9]],
    [
      "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7k35mrzd",
      "Version 0 witness address must use Bech32 checksum",
    ],
    [
      "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kqqq5k3my",
      "Invalid Bech32 v0 address program size (21 bytes), per BIP141",
    ],
    [
      "bcrt130xlxvlhemja6c4dqv22uapctqupfhlxm9h8z3k2e72q4k9hcz7vqynjegk",
      "Invalid Bech32 address witness version",
    ],
    [
      "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4",
      "Invalid or unsupported Segwit (Bech32) or Base58 encoding.",
    ],
    ["1A1zP1eP5QGefi2DMPTfTL5SLmv7DivfNa", "Invalid or unsupported Base58-encoded address."],
    ["", "Invalid checksum or length of Base58 address (P2PKH or P2SH)"],
  ] as const) {
    assert.deepEqual(await call("validateaddress", [address]), {
      isvalid: false,
      error_locations,
      error,
    });
  }
});

test("a transaction without inputs is decoded, except as a witness transaction, and cannot be sent", async () => {
  const { call, fail } = start();
  for (const count of [1, 2]) {
    const outputs = (littleEndian(1000, 8) + withLength(lock)).repeat(count);
    const hex = `0200000000${littleEndian(count, 1)}${outputs}00000000`;
    const txid = Buffer.from(hash(hash(hex)), "hex")
      .reverse()
      .toString("hex");
    for (const params of [[hex], [hex, false]]) {
      const {
        txid: id,
        hash: wtxid,
        vin,
        vout,
        vsize,
      } = await call("decoderawtransaction", params);
      assert.deepEqual(
        [id, wtxid, vin, vout.length, vsize],
        [txid, txid, [], count, hex.length / 2],
      );
    }
    assert.equal(await fail("decoderawtransaction", [hex, true]), "-22 TX decode failed");
    assert.match(await fail("sendrawtransaction", [hex]), /^-22 .* at least one input/);
  }
  assert.equal(
    await fail("sendrawtransaction", ["02000000000000000000"]),
    "-26 bad-txns-vin-empty",
  );
  assert.equal(
    await fail("decoderawtransaction", [spend(hash("")), false]),
    "-22 TX decode failed",
  );
});

test("of two ways to decode a transaction, the one with valid scripts wins, and segwit in a tie", async () => {
  const { call } = start();
  // In the legacy format, the outpoint supplies an amount and the length of one long script.
  const encode = (script: string) =>
    `02000000000101${"00".repeat(7)}3c${"51".repeat(24)}0000000000${"00".repeat(4)}01${"00".repeat(8)}01${script}010e${"51".repeat(14)}00000000`;
  const countInputs = async (...params: unknown[]) =>
    (await call("decoderawtransaction", params)).vin.length;
  assert.deepEqual(
    [
      await countInputs(encode("51")),
      await countInputs(encode("ff")),
      await countInputs(encode("ff"), true),
    ],
    [1, 0, 1],
  );
});

test("a raw transaction that pays enough replaces its conflict, but not as part of a package", async () => {
  const { call, parent, idOf } = startFunded();
  await call("sendrawtransaction", [spend(parent)]);
  const rival = spend(parent, { amount: 90_000 });
  const child = spend(await idOf(rival), { amount: 80_000 });
  const [inPackage] = await call("testmempoolaccept", [[rival, child]]);
  assert.equal(inPackage["reject-reason"], "bip125-replacement-disallowed");
  assert.equal((await call("testmempoolaccept", [[rival]]))[0].allowed, true);
  const txid = await call("sendrawtransaction", [rival]);
  assert.deepEqual(await call("getrawmempool"), [txid]);
});

test("generateblock mines a valid conflict whatever its fee, and nothing that is invalid", async () => {
  const { call, fail, parent, idOf } = startFunded();
  const first = await call("sendrawtransaction", [spend(parent)]);
  const free = spend(parent, { amount: 100_000 });
  const child = spend(await idOf(free));
  for (const [transactions, expected] of [
    [[child, free], /^-25 TestBlockValidity failed: bad-txns-inputs-missingorspent/],
    [[first, free], /missingorspent/],
    [[spend(parent, { amount: 100_001 })], /bad-txns-in-belowout/],
    [[spend(parent, { lockTime: 500 })], /bad-txns-nonfinal/],
    [[spend(parent, { amount: 5, witness: ["03", puzzle] })], /block-script-verify-flag-failed/],
    [[parent], /^-5 Transaction \w+ not in mempool\.$/],
    [["00"], /^-22 Transaction decode failed for 00/],
  ] as const)
    assert.match(await fail("generateblock", [foreign, transactions]), expected);
  await call("generateblock", ["raw(51)", []]);
  assert.deepEqual(await call("getrawmempool"), [first]);
  const { hash } = await call("generateblock", [`addr(${foreign})`, [free, child]]);
  assert.deepEqual((await call("getblock", [hash])).tx.slice(1), [
    await idOf(free),
    await idOf(child),
  ]);
  assert.deepEqual(await call("getrawmempool"), []);
});
