import { once } from "node:events";
import { createServer } from "node:http";
import { join } from "node:path";
import { toScript } from "../../packages/lnd/lightning/src/testing/memory-lab.ts";
import { connectRealNodes, type RealNode } from "../conformance/stories/real-network.ts";
import type { StoryNetwork } from "../conformance/stories/story-network.ts";
import { type NodeName, nodeNames } from "../conformance/stories/values.ts";
import { freePort } from "../harness/free-port.ts";
import { miningAddress } from "../harness/real-btcd.ts";
import { startRealPostgres } from "../harness/real-postgres.ts";
import { awaitSync, type Chain, startChain } from "./chain.ts";
import type { Resources } from "./environment.ts";
import { query } from "./fenced-database.ts";
import { LndPeer } from "./lnd-peer.ts";

const feeSat = 10_000;
const rewardSat = 50e8;

const freeAddress = async () => `127.0.0.1:${await freePort()}`;

/** leaderlab's fee rates, in satoshis per 1,000 vbytes. lnd takes a commitment's from target 3. */
const feeEstimates = {
  fee_by_block_target: { 1: 1000, 2: 1000, 3: 2000, 4: 1000, 1008: 1000 },
  min_relay_feerate: 1000,
};

/** Serves leaderlab's fee rates, and returns the flag with which lnd uses them. */
async function serveFeeRates({ defer }: Resources): Promise<string> {
  const server = createServer((_request, response) => response.end(JSON.stringify(feeEstimates)));
  const port = await freePort();
  await once(server.listen(port, "127.0.0.1"), "listening");
  defer({ [Symbol.asyncDispose]: async () => void server.close() });
  return `--fee.url=http://127.0.0.1:${port}`;
}

const sequenceFlags = [
  // This is lnd's default, which `LndPeer` changes.
  "--routerrpc.apriori.penaltyhalflife=1h",
  // Gossip is neither delayed nor rate limited.
  ...["--gossip.sub-batch-delay=5ms", "--gossip.max-channel-update-burst=1000"],
];

/** Starts the network of a random sequence: btcd, three nodes, and a server for their fee rates. */
export async function startSequenceNodes(resources: Resources, flags: readonly string[]) {
  return startStoryNodes(resources, [...flags, ...sequenceFlags, await serveFeeRates(resources)]);
}

/**
 * Starts btcd and a story's three nodes. If they use Postgres, each gets a database of its own. A
 * node that the story restarts also gets `restartFlags`.
 */
export async function startStoryNodes(
  { folder, defer }: Resources,
  flags: readonly string[],
  restartFlags: readonly string[] = [],
): Promise<StoryNetwork> {
  const chain = defer(await startChain(folder));
  const usesPostgres = flags.includes("--db.backend=postgres");
  const dsn = usesPostgres ? defer(await startRealPostgres(folder)).dsn : undefined;
  const processes = {} as Record<NodeName, LndPeer>;
  const nodes = {} as Record<NodeName, RealNode>;
  for (const name of nodeNames) {
    if (dsn) await query(dsn, `CREATE DATABASE ${name}`);
    // These are further listeners, which keep their ports across restarts.
    const [rest, grpc, peer] = [await freeAddress(), await freeAddress(), await freeAddress()];
    const lnd = await LndPeer.start(join(folder, name), [
      ...[...chain.lndFlags, ...flags, `--alias=${name}`, "--trickledelay=50", "--debuglevel=warn"],
      ...[`--restlisten=${rest}`, `--rpclisten=${grpc}`, `--listen=${peer}`],
      `--externalip=${peer}`,
      ...(dsn ? [`--db.postgres.dsn=${dsn.replace("/postgres?", `/${name}?`)}`] : []),
    ]);
    processes[name] = defer(lnd);
    await awaitSync(chain, lnd);
    const macaroon = join(folder, name, "admin.macaroon");
    nodes[name] = { rest, grpc, peer, cert: join(lnd.lndDir, "tls.cert"), macaroon };
  }
  let rewardHeight = 0;
  return {
    ...connectRealNodes(nodes),
    closedAddress: await freeAddress(),
    mine: (blocks) => chain.call("generate", blocks),
    fund: (address, satoshis) => payFromReward(chain, ++rewardHeight, address, satoshis),
    stop: (name) => processes[name].kill("SIGTERM"),
    async start(name) {
      await processes[name].launch(restartFlags);
      await processes[name].awaitActive();
    },
  };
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
