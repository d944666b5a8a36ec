import { execFile } from "node:child_process";
import { createHmac } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { join } from "node:path";
import { miningAddress } from "@leaderlab/real-lnd/programs";
import { toScript } from "../../packages/lnd/lightning/src/testing/memory-lab.ts";
import type { CliResult, StoryNetwork } from "../conformance/stories/story-network.ts";
import { foreignAddress } from "../conformance/stories/values.ts";
import { freePort } from "../harness/free-port.ts";
import { createBtcdMiner } from "./btcd-miner.ts";
import { type Chain, startChain } from "./chain.ts";
import type { Resources } from "./environment.ts";
import { programs } from "./programs.ts";
import { RealBitcoind } from "./real-bitcoind.ts";

/** A story's real chain backend, with the flags that connect lnd to it. */
interface StoryChain extends Pick<StoryNetwork, "mine" | "fund" | "bitcoind" | "miner"> {
  readonly lndFlags: readonly string[];
}

const feeSat = 10_000;
const rewardSat = 50e8;

/** leaderlab's fee rates, in satoshis per 1,000 vbytes. lnd takes a commitment's from target 3. */
const feeEstimates = {
  fee_by_block_target: { 1: 1000, 2: 1000, 3: 2000, 4: 1000, 1008: 1000 },
  min_relay_feerate: 1000,
};

/** Bitcoin Knots with Core's relay policy, a wallet, and the fee rate that lnd assumes on regtest. */
const bitcoindFlags = [
  ...["-corepolicy=1", "-acceptnonstdtxn=0", "-disablewallet=0", "-addresstype=bech32"],
  "-fallbackfee=0.00025",
  // bitcoind writes a cookie only if it has no plain password.
  ...[
    "-rpcpassword=",
    `-rpcauth=lab:salt$${createHmac("sha256", "salt").update("lab").digest("hex")}`,
  ],
];

/** Starts btcd, and a server from which lnd takes leaderlab's fee rates. */
export async function startStoryBtcd({ folder, defer }: Resources): Promise<StoryChain> {
  const chain = defer(await startChain(folder));
  const server = createServer((_request, response) => response.end(JSON.stringify(feeEstimates)));
  const port = await freePort();
  await once(server.listen(port, "127.0.0.1"), "listening");
  defer({ [Symbol.asyncDispose]: async () => void server.close() });
  let rewardHeight = 0;
  return {
    lndFlags: [...chain.lndFlags, `--fee.url=http://127.0.0.1:${port}`],
    miner: createBtcdMiner(chain),
    mine: (blocks) => chain.call("generate", blocks),
    fund: (address, satoshis) => payFromReward(chain, ++rewardHeight, address, satoshis),
  };
}

/** Starts bitcoind. A story creates and funds its wallet before it calls `fund`. */
export async function startStoryBitcoind({ folder, defer }: Resources): Promise<StoryChain> {
  const dataDir = join(folder, "bitcoind");
  const chain = defer(await RealBitcoind.start(dataDir, undefined, bitcoindFlags));
  const mine = (blocks: number) => chain.call("generatetoaddress", blocks, foreignAddress);
  const cliFlags = ["-regtest", `-datadir=${dataDir}`, `-rpcport=${new URL(chain.url).port}`];
  return {
    lndFlags: chain.lndFlags,
    bitcoind: { url: chain.url, dataDir, runCli: (args) => runCli([...cliFlags, ...args]) },
    mine,
    async fund(address, satoshis) {
      const txid = String(await chain.call("sendtoaddress", address, satoshis / 1e8));
      await mine(1);
      return txid;
    },
  };
}

function runCli(args: readonly string[]): Promise<CliResult> {
  return new Promise((resolve, reject) => {
    execFile(programs.bitcoinCli, args, { timeout: 60_000 }, (error, stdout, stderr) => {
      const code = error ? error.code : 0;
      if (typeof code === "number") resolve({ code, stdout, stderr });
      else reject(error);
    });
  });
}

/**
 * Pays an address from the reward of the block at `height`, mines a block, and returns the txid. It
 * writes the transaction itself, because btcd's createrawtransaction refuses native segwit addresses.
 */
async function payFromReward(chain: Chain, height: number, address: string, satoshis: number) {
  const { tx } = await chain.call("getblock", await chain.call("getblockhash", height));
  const encodeOutput = (to: string, amount: number) => {
    const [value, script] = [Buffer.alloc(8), Buffer.from(toScript(to), "hex")];
    value.writeBigUInt64LE(BigInt(amount));
    return Buffer.concat([value, Buffer.of(script.length), script]).toString("hex");
  };
  // The input's script is a push of OP_TRUE.
  const input = `${Buffer.from(tx[0], "hex").reverse().toString("hex")}00000000020151ffffffff`;
  const change = encodeOutput(miningAddress, rewardSat - satoshis - feeSat);
  const outputs = encodeOutput(address, satoshis) + change;
  const txid = await chain.call("sendrawtransaction", `0100000001${input}02${outputs}00000000`);
  await chain.call("generate", 1);
  return String(txid);
}
