/** The cost of deriving a key: scrypt's parameters, and the length of the key. */
export interface KeyDerivationCost {
  readonly N: number;
  readonly r: number;
  readonly p: number;
  readonly bytes: number;
}

/** Derives a key from a password. */
export type DeriveKey = (secret: Buffer, salt: Buffer, cost: KeyDerivationCost) => Promise<Buffer>;
