import { sha256 } from "@leaderlab/lnd-node/crypto";
import type * as lnd from "@leaderlab/proto/lnd";

/** The AMP record of one HTLC. Bytes are in hex. */
export interface AmpShare {
  readonly setId: string;
  /**
   * One share of the root seed. XORing the shares of all HTLCs gives the seed, from which the
   * preimages are derived.
   */
  readonly share: string;
  readonly childIndex: number;
}

/** Returns the XOR of 32-byte hex values. */
export function combineShares(shares: readonly string[]): string {
  const combined = shares.reduce((all, share) => all ^ BigInt(`0x${share}`), 0n);
  return combined.toString(16).padStart(64, "0");
}

/** Derives the preimage of one HTLC. Mirrors: lnd amp.DeriveChild. */
export function childPreimage(root: string, { share, childIndex }: AmpShare): string {
  return sha256Hex(root + share + childIndex.toString(16).padStart(8, "0"));
}

/** Returns the SHA-256 of hex-encoded bytes, in hex. */
export function sha256Hex(hex: string): string {
  return sha256(Buffer.from(hex, "hex")).toString("hex");
}

/** Converts an AMP record to its RPC message. */
export function describeShare({ setId, share, childIndex }: AmpShare): lnd.AMPRecordInput {
  return {
    root_share: Buffer.from(share, "hex"),
    set_id: Buffer.from(setId, "hex"),
    child_index: childIndex,
  };
}
