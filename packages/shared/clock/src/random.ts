/** The source of all randomness in leaderlab, so that a seed can reproduce a run. */
export interface Random {
  /** Returns an integer in [0, 2^32). */
  nextUint32(): number;
  /** Returns a number in [0, 1). */
  nextFloat(): number;
  /** Returns `length` random bytes. */
  nextBytes(length: number): Uint8Array;
}

/** Fills an array with random numbers. */
type RandomFill = (array: Uint32Array<ArrayBuffer>) => unknown;

/** Creates a cryptographically secure generator, suitable for IDs and keys. */
export function createSystemRandom(
  fill: RandomFill = (array) => crypto.getRandomValues(array),
): Random {
  const word = new Uint32Array(1);
  return fromUint32(() => {
    fill(word);
    return word[0] ?? 0;
  });
}

/** Creates a deterministic sfc32 generator from any numeric seed. Do not use it for secrets. */
export function createSeededRandom(seed: number): Random {
  // Keep the state in a typed array. In closure variables, V8 would heap-allocate every value above
  // 31 bits.
  const state = Int32Array.of(seed, Math.floor(seed / 2 ** 32), 0x9e3779b9, 1);
  const next = () => {
    const a = state[0] as number;
    const b = state[1] as number;
    const c = state[2] as number;
    const counter = state[3] as number;
    const mixed = (((a + b) | 0) + counter) | 0;
    state[0] = b ^ (b >>> 9);
    state[1] = (c + (c << 3)) | 0;
    state[2] = ((c << 21) | (c >>> 11)) + mixed;
    state[3] = (counter + 1) | 0;
    return mixed >>> 0;
  };
  for (let round = 0; round < 12; round++) next();
  return fromUint32(next);
}

function fromUint32(next: () => number): Random {
  return {
    nextUint32: next,
    nextFloat: () => next() / 2 ** 32,
    nextBytes: (length) => Uint8Array.from({ length }, () => next() & 0xff),
  };
}
