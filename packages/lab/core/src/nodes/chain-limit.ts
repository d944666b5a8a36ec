import { maxBlocks } from "@leaderlab/ledger";
import { pluralize } from "@leaderlab/text";

/** From this height on, a lab takes about three times the memory of a new one. */
const warningHeight = maxBlocks / 4;
const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;
/** Long enough to warn before a weekend. */
const warningMs = 3 * dayMs;

/**
 * Returns a hint if the chain is long, or if periodic mining will soon fill it. `speed` is that of
 * the lab's clock, which is 0 while it is paused.
 */
export function describeChainLimit(
  height: number,
  mineEveryMs: number | undefined,
  speed: number,
): string | undefined {
  // The genesis block counts towards the limit.
  const blocksLeft = maxBlocks - 1 - height;
  const limit = `its limit of ${maxBlocks.toLocaleString("en-US")} blocks`;
  const startOver = "start over with `up --fresh`, which deletes the lab's wallets and channels";
  if (blocksLeft <= 0) return `the chain has reached ${limit}. To mine again, ${startOver}.`;
  const remainingMs = mineEveryMs && (blocksLeft * mineEveryMs) / (speed || 1);
  const growth = "and each block costs memory and start-up time";
  if (remainingMs && (remainingMs < warningMs || height >= warningHeight)) {
    return `the chain will reach ${limit} in about ${formatRoughly(remainingMs)}, ${growth}. Restart the lab with a longer --mine-every, or 0 to turn it off, or ${startOver}.`;
  }
  if (height < warningHeight) return undefined;
  return `the chain is ${blocksLeft.toLocaleString("en-US")} short of ${limit}, ${growth}. When it suits you, ${startOver}.`;
}

function formatRoughly(ms: number): string {
  if (ms >= 2 * dayMs) return pluralize(Math.round(ms / dayMs), "day");
  if (ms >= 2 * hourMs) return pluralize(Math.round(ms / hourMs), "hour");
  return pluralize(Math.ceil(ms / minuteMs), "minute");
}
