import { foreignAddress as to, unknownHash } from "../values.ts";
import type { BitcoindClient } from "./bitcoind-client.ts";

async function runEach(
  b: BitcoindClient,
  lines: readonly (string | readonly string[])[],
  title = "",
): Promise<void> {
  for (const line of lines) await b.cli(line, title);
}

/** Flags, arguments and credentials. Without a password, bitcoin-cli reads the cookie. */
export async function commandLine(b: BitcoindClient): Promise<void> {
  await b.cli([], "no command");
  await runEach(b, [
    ...[
      "getblockcount",
      "getbestblockhash",
      "getrawmempool",
      "listwallets",
      "getbalance",
      "nosuch",
    ],
    ...["-nosuch getblockcount", "--rpcwait getblockcount", "-noconf getblockcount", "-getinfo"],
    ...["getblockhash 0", "getblockhash 1", "getblockhash one", "getblockhash height=0"],
    ...["-named getblockhash height=0", "-named getblockhash 0", "-named getblockhash hight=0"],
    ...["getrawmempool TRUE", `gettxout ${unknownHash} 0`, `validateaddress ${to}`],
  ]);
  const credentials = [
    "-rpcuser=lab -rpcpassword=lab",
    "-rpcuser=lab -rpcpassword=wrong",
    "-rpcuser=other",
    "-rpccookiefile=.cookie",
    "-rpccookiefile=../regtest/.cookie",
    "-rpccookiefile=missing",
    "-rpccookiefile=missing -rpcuser=lab -rpcpassword=lab",
  ];
  await runEach(
    b,
    credentials.map((flags) => `${flags} getblockcount`),
  );
}

/** Covers the wallet calls of a typical set-up script. */
export async function setUpScript(b: BitcoindClient): Promise<void> {
  await runEach(b, ["loadwallet miner", "createwallet miner"], "first");
  await runEach(b, [
    ...[
      "createwallet miner",
      "loadwallet miner",
      "getnewaddress",
      "-named getnewaddress label=a=b",
    ],
    ...["-generate", "-generate 2", "-generate 0", "-generate two", "-generate 1 2 3"],
    ...["-rpcwallet=miner -generate 1", `generatetoaddress 100 ${to}`, "getbalance", "getbalances"],
    ...["1", ".5", "1e-3", "0,5", "999"].map((amount) => `sendtoaddress ${to} ${amount}`),
    `-named sendtoaddress address=${to} amount=1 fee_rate=3 replaceable=false`,
    `-named sendtoaddress ${to} 1 fee_rate=3`,
    `-named sendtoaddress ${to} 1 address=${to}`,
    ["sendtoaddress", to, "1", "", "", "true", "false"],
    ["sendmany", "", JSON.stringify({ [to]: 1 })],
    ["sendmany", "", "{"],
    ...["settxfee 0.0001", "settxfee 1", "getwalletinfo", "-rpcwallet=none getbalance"],
    "-named createwallet wallet_name=app load_on_startup=true",
  ]);
  await runEach(
    b,
    [
      "getbalance",
      "-generate 1",
      "-rpcwallet=app getbalance",
      "-rpcwallet=app listunspent",
      "listwallets",
      "unloadwallet app",
    ],
    "two wallets",
  );
}
