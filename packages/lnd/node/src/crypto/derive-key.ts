/** scrypt's cost parameters, and the key length in bytes. */
export interface KeyDerivationCost {
  readonly N: number;
  readonly r: number;
  readonly p: number;
  readonly bytes: number;
}

/** Derives a key from a password. */
export type DeriveKey = (secret: Buffer, salt: Buffer, cost: KeyDerivationCost) => Promise<Buffer>;
