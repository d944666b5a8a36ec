import { type ChainBlock, getMedianTime } from "./block.ts";
import { decodeDetails } from "./decode.ts";
import type { Transaction } from "./transaction.ts";

/** What time locks depend on. */
interface ChainView {
  readonly tip: ChainBlock;
  blockAt(height: number): ChainBlock | undefined;
  transaction(txid: string): { readonly height: number | undefined } | undefined;
}

/** A locktime below this value is a block height. Any other is a Unix time. */
export const lockTimeThreshold = 500_000_000;
/** The sequence number with which an input ignores the locktime. */
export const finalSequence = 0xffffffff;
/** The highest sequence number that signals that a transaction may be replaced (BIP 125). */
export const replaceableSequence = 0xfffffffd;
/** The parts of a sequence number. A relative time counts in units of 512 seconds (BIP 68). */
export const sequenceBits = {
  disabled: 1 << 31,
  isTime: 1 << 22,
  value: 0xffff,
  seconds: 512,
} as const;

/**
 * Returns the kind of time lock that keeps a transaction out of the next block, if any: its locktime
 * (`absolute`) or the sequence number of an input (`relative`).
 */
export function findTimeLock(
  chain: ChainView,
  transaction: Transaction,
): "absolute" | "relative" | undefined {
  const { version, lockTime, inputs } = decodeDetails(transaction);
  const nextHeight = chain.tip.height + 1;
  const now = getMedianTime(chain, chain.tip.height);
  const isEarly = lockTime >= (lockTime < lockTimeThreshold ? nextHeight : now);
  if (isEarly && inputs.some(({ sequence }) => sequence !== finalSequence)) return "absolute";
  const isLocked = inputs.some(({ txid, sequence }) => {
    if (version < 2 || sequence & sequenceBits.disabled) return false;
    const height = chain.transaction(txid)?.height ?? nextHeight;
    const delay = sequence & sequenceBits.value;
    return sequence & sequenceBits.isTime
      ? getMedianTime(chain, height - 1) + delay * sequenceBits.seconds > now
      : height + delay > nextHeight;
  });
  return isLocked ? "relative" : undefined;
}
