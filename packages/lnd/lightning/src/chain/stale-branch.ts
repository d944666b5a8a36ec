import type { ChainBlock, Ledger } from "@leaderlab/ledger";

/** Lists a stale block and its stale ancestors, newest first. It is empty for any other hash. */
export function listStaleBranch(chain: Ledger["chain"], hash: string): ChainBlock[] {
  const branch: ChainBlock[] = [];
  for (let block = chain.staleBlocks.get(hash); block;) {
    branch.push(block);
    block = chain.staleBlocks.get(Buffer.from(block.header.slice(4, 36)).reverse().toString("hex"));
  }
  return branch;
}
