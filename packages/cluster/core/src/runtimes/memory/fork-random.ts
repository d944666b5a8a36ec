import { createSeededRandom, type Random } from "@leaderlab/clock";

/**
 * Derives an independent random stream from a seed and a purpose. Draws in one stream do not affect
 * another, so removing one fault leaves the rest of a run unchanged.
 */
export function forkRandom(seed: number, purpose: string): Random {
  const low = fnv1a(`${seed} ${purpose}`);
  const high = fnv1a(`${purpose} ${seed}`) & 0x1fffff;
  return createSeededRandom(high * 2 ** 32 + low);
}

/** Returns the 32-bit FNV-1a hash of a string. */
function fnv1a(text: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) {
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  }
  return hash >>> 0;
}
