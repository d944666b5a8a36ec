import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { foreignAddress, mainnetAddress, text, unknownHash } from "../values.ts";
import type { BitcoindClient } from "./bitcoind-client.ts";

/** JSON-RPC 1.0 and 2.0, batches, paths and authentication. */
export async function protocol(b: BitcoindClient): Promise<void> {
  const v1 = { id: 7, method: "getblockcount" };
  const v2 = { ...v1, jsonrpc: "2.0" };
  const notification = { ...v2, id: undefined };
  const failing = { method: "getblockhash", params: [3] };
  const requests = {
    "no version": v1,
    "no id": { method: v1.method },
    "version 2": v2,
    "version 1.1": { ...v1, jsonrpc: "1.1" },
    notification,
    "null id": { ...v2, id: null },
    "structured id": { ...v1, id: ["x", { y: 1 }] },
    "null params": { ...v1, params: null },
    "empty named params": { ...v1, params: {} },
    "text as params": { ...v1, params: "x" },
    "no method": { id: 7 },
    "number as method": { id: 7, method: 7 },
    "unknown method": { id: 7, method: "nosuch" },
    "error in version 1": { ...v1, ...failing },
    "error in version 2": { ...v2, ...failing },
    "empty batch": [],
    "mixed batch": [v1, v2, { ...v1, ...failing }],
    "batch of notifications": [notification, notification],
    "batch with a notification": [notification, v2],
    "a number": 7,
  };
  for (const [title, request] of Object.entries(requests))
    await b.http(title, JSON.stringify(request));
  for (const body of ["", "[", '{"id":7,}']) await b.http(`malformed '${body}'`, body);
  const body = JSON.stringify(v1);
  for (const path of ["/wallet", "/wallet/", "/wallet/none", "/other", "/?query"])
    await b.http(`path ${path}`, body, { path });
  await b.http("GET", null, { verb: "GET" });
  for (const credentials of ["", "lab", "lab:wrong", "other:lab", "__cookie__:lab"])
    await b.http(`credentials '${credentials}'`, body, { credentials });
  const cookiePath = join(b.server.dataDir, "regtest", ".cookie");
  const cookie = readFileSync(cookiePath, "utf8");
  // Windows has no such permissions.
  const mode = process.platform === "win32" ? 0o600 : statSync(cookiePath).mode & 0o777;
  b.note("cookie file", { cookie, mode: mode.toString(8) });
  await b.http("cookie", body, { credentials: cookie });
}

/** A chain that has only its genesis block, and no wallet. */
export async function emptyChain(b: BitcoindClient): Promise<void> {
  const methods = `getblockchaininfo getblockcount getbestblockhash getmempoolinfo getrawmempool getpeerinfo
    getconnectioncount listwallets listwalletdir getbalance getwalletinfo listunspent`;
  for (const method of methods.split(/\s+/)) await b.call("at height 0", method);
  for (const method of ["getblockchaininfo", "getmempoolinfo", "getnetworkinfo"])
    await b.call("every field", method, [], { complete: true });
  const genesis = await b.call("genesis", "getblockhash", [0]);
  await b.calls("getblockhash", {
    "above the tip": [1],
    negative: [-1],
    text: ["0"],
    fraction: [1.5],
    named: { height: 0 },
    "unknown name": { hight: 0 },
    "no argument": [],
  });
  const block = await b.call("genesis", "getblock", [genesis]);
  await b.call("genesis with its transaction", "getblock", [genesis, 2]);
  await b.call("genesis", "getblockheader", [genesis]);
  await b.call("genesis", "getrawtransaction", [text(block, "tx.0")]);
  await b.calls("estimatesmartfee", {
    "6 blocks": [6],
    zero: [0],
    "too far": [1009],
    "unknown mode": [6, "soon"],
  });
  await b.calls("validateaddress", {
    p2wpkh: [foreignAddress],
    "upper case": [foreignAddress.toUpperCase()],
    p2pkh: ["mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn"],
    p2sh: ["2MzQwSSnBHWHqSAqtTVQ6v47XtaisrJa1Vc"],
    anchor: ["bcrt1pfeesnyr2tx"],
    mainnet: [mainnetAddress],
    mistyped: [foreignAddress.replace("508", "509")],
    empty: [""],
    number: [7],
  });
  await b.call("remove", "addnode", ["127.0.0.1:1", "remove"]);
  await b.calls("help", { unknown: ["nosuch"], known: ["getblockcount"] });
  await b.call("no wallet", "sendtoaddress", [foreignAddress, 1]);
}

/** Mines one reward to the wallet `miner`, and lets it mature. */
export async function mining(b: BitcoindClient): Promise<void> {
  await b.call("miner", "createwallet", ["miner"]);
  await b.call("no coins", "sendtoaddress", [foreignAddress, 1]);
  const address = await b.ask("getnewaddress");
  const hash = text(await b.call("one block", "generatetoaddress", [1, address]), "0");
  await b.calls("generatetoaddress", {
    none: [0, address],
    "invalid address": [1, "x"],
    mainnet: [1, mainnetAddress],
    "count as text": ["1", address],
  });
  for (const [blocks, title] of [
    [99, "100 confirmations"],
    [1, "101 confirmations"],
  ] as const) {
    await b.mine(blocks);
    for (const method of [
      "getbalance",
      "getbalances",
      "listunspent",
      "listtransactions",
      "getwalletinfo",
    ])
      await b.call(title, method);
  }
  await b.call("at height 101", "getblockchaininfo");
  const txid = text(await b.call("default", "getblock", [hash]), "tx.0");
  await b.call("every field", "getblock", [hash, 2], { complete: true });
  await b.calls("getblock", {
    "verbosity 2": [hash, 2],
    "verbosity 3": [hash, 3],
    named: { blockhash: hash, verbose: true },
    unknown: [unknownHash],
    short: ["ab"],
    "not hex": ["z".repeat(64)],
  });
  await b.calls("getblockheader", { verbose: [hash], raw: [hash, false], unknown: [unknownHash] });
  await b.calls("getrawtransaction", {
    reward: [txid, 1],
    "in its block": [txid, true, hash],
    "in another block": [txid, 1, await b.ask("getbestblockhash")],
    "in an unknown block": [txid, 1, unknownHash],
    unknown: [unknownHash],
  });
  await b.calls("gettransaction", { reward: [txid], unknown: [unknownHash] });
  await b.calls("gettxout", {
    reward: [txid, 0],
    commitment: [txid, 1],
    negative: [txid, -1],
    unknown: [unknownHash, 0],
  });
}
