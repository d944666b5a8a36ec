/** An on-chain address that can be paid instead, as in its script. */
export interface FallbackAddress {
  /** The witness version (0 and 1), 17 for P2PKH, 18 for P2SH. */
  readonly version: number;
  /** The witness program, or the hash. */
  readonly program: Buffer;
}
