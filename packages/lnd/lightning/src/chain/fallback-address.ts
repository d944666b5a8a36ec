/** An on-chain address in BOLT 11's representation. */
export interface FallbackAddress {
  /** The witness version (0 and 1), 17 for P2PKH, 18 for P2SH. */
  readonly version: number;
  /** The witness program, or the public key hash or script hash. */
  readonly program: Buffer;
}
