import { type Chain, type ChainBlock, getParentHash, type Ledger } from "@leaderlab/ledger";
import { readHash } from "../protocol/arguments.ts";
import { notSimulated, RpcError } from "../protocol/rpc-error.ts";

/** The key of the hashes that were given to `invalidateblock`, in the ledger's records. */
const invalidatedKey = "invalidated blocks";
const maxDisconnected = 10_000;

/** Returns a block of the best chain or a stale one. */
export function findBlock(chain: Chain, hash: string): ChainBlock | undefined {
  return chain.blockOf(hash) ?? chain.staleBlocks.get(hash);
}

/** Like `findBlock`, for the argument with this name. Throws an RpcError. */
export function readBlock(chain: Chain, hash: string, name: string): ChainBlock {
  const block = findBlock(chain, readHash(hash, name));
  if (block === undefined) throw new RpcError("invalidAddressOrKey", "Block not found");
  return block;
}

/** Mirrors: Bitcoin Core getchaintips. */
export function describeTips(chain: Chain) {
  const stale = [...chain.staleBlocks.values()];
  const parents = new Set(stale.map(getParentHash));
  const valid = new Set(listValid(chain, getInvalidated(chain)));
  const tips = [chain.tip, ...stale.filter(({ hash }) => !parents.has(hash))];
  const staleStatus = (block: ChainBlock) => (valid.has(block) ? "valid-fork" : "invalid");
  return tips
    .sort((a, b) => b.height - a.height)
    .map((block) => ({
      height: block.height,
      hash: block.hash,
      branchlen: chain.listStaleBranch(block).length,
      status: block === chain.tip ? "active" : staleStatus(block),
    }));
}

/** Marks a block and its descendants as invalid, and moves to the best remaining chain. */
export function invalidate(ledger: Ledger, { height, hash }: ChainBlock): void {
  if (height > 0) activateBestChain(ledger, new Set(getInvalidated(ledger.chain)).add(hash));
}

/** Undoes `invalidate` for a block, its ancestors and its descendants. */
export function reconsider(ledger: Ledger, block: ChainBlock): void {
  const { chain } = ledger;
  const descendsFrom = (child: ChainBlock, ancestor: ChainBlock) => {
    const branch = chain.listStaleBranch(child);
    const isActive = chain.blockOf(ancestor.hash) !== undefined;
    return isActive ? ancestor.height <= child.height - branch.length : branch.includes(ancestor);
  };
  const unrelated = [...getInvalidated(chain)].filter((hash) => {
    const other = findBlock(chain, hash) as ChainBlock;
    return !descendsFrom(other, block) && !descendsFrom(block, other);
  });
  activateBestChain(ledger, new Set(unrelated));
}

function getInvalidated(chain: Chain): ReadonlySet<string> {
  return (chain.bitcoindRecords.get(invalidatedKey) as Set<string> | undefined) ?? new Set();
}

/** Makes the highest valid block the tip, or of several the first that was mined. */
function activateBestChain({ chain, miner }: Ledger, invalidated: ReadonlySet<string>): void {
  const best = listValid(chain, invalidated).reduce((a, b) =>
    (b.height - a.height || (a.sequence ?? 0) - (b.sequence ?? 0)) > 0 ? b : a,
  );
  if (chain.tip.height - best.height + chain.listStaleBranch(best).length > maxDisconnected)
    throw notSimulated(`disconnecting more than ${maxDisconnected} blocks in one call`);
  miner.setTip(best);
  chain.bitcoindRecords.set(invalidatedKey, invalidated);
}

/** Returns the last valid block of the best chain, followed by the stale blocks that are valid. */
function listValid(chain: Chain, invalidated: ReadonlySet<string>): readonly ChainBlock[] {
  let last = chain.tip.height;
  for (const hash of invalidated)
    last = Math.min(last, (chain.blockOf(hash)?.height ?? Infinity) - 1);
  const valid = new Map<string, ChainBlock>();
  for (const block of [...chain.staleBlocks.values()].sort((a, b) => a.height - b.height)) {
    const parent = getParentHash(block);
    const hasValidParent = valid.has(parent) || (chain.blockOf(parent)?.height ?? Infinity) <= last;
    if (hasValidParent && !invalidated.has(block.hash)) valid.set(block.hash, block);
  }
  return [chain.blockAt(last) as ChainBlock, ...valid.values()];
}
