import { sha256 } from "@leaderlab/lnd-node/crypto";
import type * as lnd from "@leaderlab/proto/lnd";

/** What one part of an AMP payment carries, in hexadecimal. */
export interface AmpShare {
  readonly setId: string;
  /** The shares of all parts, combined, give the root of all preimages. */
  readonly share: string;
  readonly childIndex: number;
}

/** The XOR of 32-byte values in hexadecimal. */
export function combineShares(shares: readonly string[]): string {
  const combined = shares.reduce((all, share) => all ^ BigInt(`0x${share}`), 0n);
  return combined.toString(16).padStart(64, "0");
}

/** The preimage of one part. Mirrors: lnd amp.DeriveChild. */
export function childPreimage(root: string, { share, childIndex }: AmpShare): string {
  return hashOfHex(root + share + childIndex.toString(16).padStart(8, "0"));
}

/** SHA-256, from and to hexadecimal. */
export function hashOfHex(hex: string): string {
  return sha256(Buffer.from(hex, "hex")).toString("hex");
}

/** A share in the form of lnd's responses. */
export function describeShare({ setId, share, childIndex }: AmpShare): lnd.AMPRecordInput {
  return {
    root_share: Buffer.from(share, "hex"),
    set_id: Buffer.from(setId, "hex"),
    child_index: childIndex,
  };
}
