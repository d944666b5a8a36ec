import { recoverPublicKey, type SignDigest } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { decodeZbase32, encodeZbase32 } from "./zbase32.ts";

/**
 * Prepended to each message, so that its signature is useless for anything else. Mirrors: lnd
 * rpcserver.go signedMsgPrefix.
 */
const prefix = "Lightning Signed Message:";
/** The header byte of a compact signature with a compressed key. The recovery id is added to it. */
const headerByte = 31;

/** The valid range of header bytes, which includes the headers for uncompressed keys. */
const [minHeaderByte, maxHeaderByte] = [27, 34];

function hashMessage(message: Buffer, useSingleHash: boolean): Buffer {
  const singleHash = sha256(Buffer.concat([Buffer.from(prefix), message]));
  return useSingleHash ? singleHash : sha256(singleHash);
}

/** Signs a message and returns the signature in z-base-32. */
export function signMessage(message: Buffer, useSingleHash: boolean, sign: SignDigest): string {
  const { signature, recoveryId } = sign(hashMessage(message, useSingleHash));
  return encodeZbase32(Buffer.concat([Buffer.from([headerByte + recoveryId]), signature]));
}

/**
 * Recovers the signer's compressed public key, or returns undefined for an invalid signature.
 * Throws an `LndError` for invalid z-base-32.
 */
export function recoverSigner(message: Buffer, signature: string): Buffer | undefined {
  const bytes = decodeZbase32(signature);
  const header = bytes[0] ?? 0;
  if (bytes.length !== 65 || header < minHeaderByte || header > maxHeaderByte) return undefined;
  const recoveryId = (header - minHeaderByte) & 3;
  return recoverPublicKey(bytes.subarray(1), recoveryId, hashMessage(message, false));
}
