import { recoverPublicKey, type SignDigest } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { decodeZbase32, encodeZbase32 } from "./zbase32.ts";

/**
 * Added before each message, so that a signature cannot be used for anything else. Mirrors: lnd rpcserver.go
 * signedMsgPrefix.
 */
const prefix = "Lightning Signed Message:";
/** The first byte of a signature by a compressed key, plus the recovery id. */
const headerByte = 31;

/** The range also includes the header bytes of uncompressed keys. */
const [leastHeaderByte, maxHeaderByte] = [27, 34];

function digestOf(message: Buffer, isHashedOnce: boolean): Buffer {
  const once = sha256(Buffer.concat([Buffer.from(prefix), message]));
  return isHashedOnce ? once : sha256(once);
}

/** A message's signature in z-base-32. */
export function signMessage(message: Buffer, isHashedOnce: boolean, sign: SignDigest): string {
  const { signature, recoveryId } = sign(digestOf(message, isHashedOnce));
  return encodeZbase32(Buffer.concat([Buffer.from([headerByte + recoveryId]), signature]));
}

/** The signer's compressed public key; undefined for an invalid signature. Throws LndError. */
export function signerOf(message: Buffer, signature: string): Buffer | undefined {
  const bytes = decodeZbase32(signature);
  const header = bytes[0] ?? 0;
  if (bytes.length !== 65 || header < leastHeaderByte || header > maxHeaderByte) return undefined;
  const recoveryId = (header - leastHeaderByte) & 3;
  return recoverPublicKey(bytes.subarray(1), recoveryId, digestOf(message, false));
}
