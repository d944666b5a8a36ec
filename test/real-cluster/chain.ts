import { join } from "node:path";
import { Btcd } from "@leaderlab/real-lnd/programs";
import { createLauncher } from "./launcher.ts";
import type { LndClient } from "./lnd-client.ts";
import { programs } from "./programs.ts";
import type { Json } from "./request-json.ts";
import { retry, waitFor } from "./wait-for.ts";

/** A chain backend on regtest: btcd or bitcoind. */
export interface Chain extends AsyncDisposable {
  readonly lndFlags: readonly string[];
  call(method: string, ...params: readonly unknown[]): Promise<Json>;
}

/** btcd 0.25 activates segwit only at height 432, and can't confirm a channel before that. */
export const initialBlocks = 450;

/** Starts a btcd without blocks, because a snapshot or a story brings its own. */
export async function startChain(folder: string): Promise<Chain> {
  const btcdFolder = join(folder, "btcd");
  const launcher = createLauncher(btcdFolder);
  const btcd = await Btcd.start(launcher, programs.btcd, btcdFolder, 0).catch(async (error) => {
    await launcher.close();
    throw error;
  });
  return Object.assign(btcd, { [Symbol.asyncDispose]: () => launcher.close() });
}

/**
 * Sends the reward of the block at `height` to `address`, and mines a block. Unlike `Btcd.faucet`, it
 * works on bitcoind too. btcd's createrawtransaction refuses native segwit addresses.
 */
async function fund(chain: Chain, address: string, height: number): Promise<void> {
  const { tx } = await chain.call("getblock", await chain.call("getblockhash", height));
  const input = { txid: tx[0], vout: 0, sequence: 0xffffffff };
  const unsigned = await chain.call("createrawtransaction", [input], { [address]: 49.9999 });
  // The input's empty script, which precedes its sequence number, becomes a push of OP_TRUE.
  await chain.call("sendrawtransaction", unsigned.replace("00ffffffff", "020151ffffffff"));
  await chain.call("generate", 1);
}

/** Waits until a node serves. It keeps mining, because a new wallet's initial sync can stall otherwise. */
export async function awaitSync(chain: Chain, node: LndClient): Promise<void> {
  await retry("a new wallet", async () => (await chain.call("generate", 1)) && node.isActive());
}

export interface ChannelPlan {
  readonly pubkey: string;
  readonly host: string;
  /** The height of an unspent block reward, which pays for the channel. */
  readonly rewardHeight: number;
  /** Mines blocks. Default: on the chain alone. */
  mine?(blocks: number): Promise<unknown>;
}

/** Funds a node, and lets it open a private channel with 2,000,000 sat on each side. */
export async function openChannel(chain: Chain, node: LndClient, plan: ChannelPlan): Promise<void> {
  const { pubkey, host, rewardHeight, mine = (blocks) => chain.call("generate", blocks) } = plan;
  const address = await node.read("/v1/newaddress?type=NESTED_PUBKEY_HASH", "address");
  await fund(chain, address, rewardHeight);
  await mine(1);
  const amounts = { local_funding_amount: 4_000_000, push_sat: 2_000_000 };
  const request = { node_pubkey_string: pubkey, private: true, ...amounts };
  await waitFor("a new channel", async () => {
    await node.call("/v1/peers", { addr: { pubkey, host }, perm: true });
    return (await node.call("/v1/channels", request, 60_000))?.funding_txid_bytes;
  });
  await waitFor("its funding", async () => (await chain.call("getrawmempool")).length > 0);
  await mine(6);
}
