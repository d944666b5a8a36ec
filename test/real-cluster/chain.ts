import { type Btcd, fund, startBtcd } from "../harness/real-btcd.ts";
import type { LndClient } from "./lnd-client.ts";
import { programs } from "./programs.ts";
import { retry, waitFor } from "./wait-for.ts";

/** A chain backend on regtest. */
export type Chain = Btcd;

/** btcd 0.25 activates segwit only at height 432, and can't confirm a channel before that. */
export const initialBlocks = 450;

/** Starts a btcd, and waits until it accepts calls. */
export async function startChain(folder: string): Promise<Chain> {
  const btcd = await startBtcd(folder, programs.btcd);
  await retry("btcd", () => btcd.call("getbestblockhash"));
  return btcd;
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
