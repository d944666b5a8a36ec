import {
  buildCoinbase,
  type ChainBlock,
  encodeBlock,
  mineBlock,
} from "../../packages/bitcoin/ledger/src/chain/block.ts";
import { readTransaction } from "../../packages/bitcoin/ledger/src/chain/transaction.ts";
import type { StoryMiner } from "../conformance/stories/story-network.ts";
import type { Chain } from "./chain.ts";

/** Builds blocks and submits them, because btcd's own miner takes the whole mempool. */
export function createBtcdMiner(chain: Chain): StoryMiner {
  let blockCount = 0n;
  return {
    readTransaction: async (txid) => String(await chain.call("getrawtransaction", txid)),
    broadcast: async (transaction) => void (await chain.call("sendrawtransaction", transaction)),
    async mineBranch(depth, blocks) {
      const height = Number(await chain.call("getblockcount")) - depth;
      const hash = String(await chain.call("getblockhash", height));
      const { time } = await chain.call("getblockheader", hash);
      let tip = { height, hash, timestamp: time } as ChainBlock;
      for (const block of blocks) {
        const included = block.map((hex) => readTransaction(Buffer.from(hex, "hex")));
        // The amount makes a block differ from the one that it replaces.
        const reward = { amount: ++blockCount, script: "51" };
        const coinbase = buildCoinbase(tip.height + 1, reward, included);
        tip = mineBlock(tip, tip.timestamp + 1, [coinbase, ...included]);
        const refusal = await chain.call(
          "submitblock",
          Buffer.from(encodeBlock(tip)).toString("hex"),
        );
        if (refusal) throw new Error(`btcd refused block ${tip.height}: ${refusal}`);
      }
    },
  };
}
