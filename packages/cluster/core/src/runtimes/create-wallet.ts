import { setupCallKey } from "@leaderlab/lnd-node";
import { discardedSeedKey } from "@leaderlab/lnd-node/metadata-keys";
import * as lnd from "@leaderlab/proto/lnd";
import type { RpcClient } from "@leaderlab/rpc/client";

/**
 * Creates a wallet from a new seed, like `lncli create`, and then closes the client. Rejects with
 * an RpcError if the node rejects the request or is down.
 */
export async function initWallet(client: RpcClient, password: string): Promise<void> {
  const { GenSeed, InitWallet } = lnd.walletUnlocker.methods;
  const settings = { metadata: { [setupCallKey]: "probe", [discardedSeedKey]: "true" } };
  try {
    const { cipher_seed_mnemonic } = await client.unary(GenSeed, {}, settings);
    await client.unary(
      InitWallet,
      {
        wallet_password: Buffer.from(password),
        cipher_seed_mnemonic,
      },
      settings,
    );
  } finally {
    client.close();
  }
}
