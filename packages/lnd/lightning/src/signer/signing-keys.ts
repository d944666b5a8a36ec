import { LndError, type NodeKeys } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import type { signrpc } from "@leaderlab/proto/lnd";
import { schnorr, secp256k1 } from "@noble/curves/secp256k1.js";
import { bytesToNumberBE } from "@noble/curves/utils.js";
import { parsePublicKey } from "../encoding/parse-public-key.ts";
import type { NodeServices } from "../node/node-services.ts";
import { toAccountPath } from "../onchain/accounts.ts";
import type { IssuedAddress } from "../onchain/addresses.ts";

const { Fn } = secp256k1.Point;
const toScalar = (bytes: Uint8Array) => Fn.create(bytesToNumberBE(bytes.subarray(0, 32)));

/** Returns the private key for a key locator. */
export function getPrivateKey(
  keys: NodeKeys,
  { key_family, key_index }: signrpc.KeyLocator,
): Uint8Array {
  if (key_family < 0 || key_index < 0) throw new LndError("notSimulated", "a negative key");
  return keys.familyPrivateKey(key_family, key_index);
}

/** Returns the private key for one of the wallet's addresses. */
export function addressPrivateKey(
  keys: NodeKeys,
  { account, branch, index }: IssuedAddress,
): Uint8Array {
  return keys.addressSecretKey(toAccountPath(account), branch, index);
}

/** Parses a public key that must be compressed. */
export function parseCompressedKey(bytes: Buffer): Buffer {
  if (bytes.length !== 33) throw new LndError("keyNotCompressed");
  return parsePublicKey(bytes);
}

/**
 * Returns the private key for a descriptor: by its locator, or by its public key if the locator is
 * zero.
 */
export async function findSecret(
  { keys, addresses }: NodeServices,
  descriptor: signrpc.KeyDescriptor | null,
): Promise<Uint8Array> {
  const locator = descriptor?.key_loc ?? { key_family: 0, key_index: 0 };
  const secret = getPrivateKey(keys, locator);
  if (!descriptor?.raw_key_bytes.length) return secret;
  const publicKey = parseCompressedKey(descriptor.raw_key_bytes);
  if (locator.key_family + locator.key_index > 0 || publicKey.equals(keys.familyPublicKey(0, 0)))
    return secret;
  const derived = keys.findPrivateKey(publicKey);
  if (derived !== undefined) return derived;
  const issued = (await addresses.issued()).find((entry) => publicKey.equals(entry.publicKey));
  if (issued !== undefined) return addressPrivateKey(keys, issued);
  throw new LndError(
    "notSimulated",
    "finding a key that was not derived recently, without key_loc,",
  );
}

/** Adds a tweak to a private key, as for per-commitment keys. Mirrors: BOLT 3. */
export function addTweak(secret: Uint8Array, tweak: Uint8Array): Uint8Array {
  return Fn.toBytes(Fn.add(toScalar(secret), toScalar(tweak)));
}

/** Multiplies a private key by a tweak. Throws an `LndError` unless that is a scalar other than 0. */
export function multiplyByTweak(secret: Uint8Array, tweak: Uint8Array): Uint8Array {
  if (tweak.length !== 32) throw new LndError("mulTweakLength");
  const factor = bytesToNumberBE(tweak);
  if (factor === 0n) throw new LndError("mulTweakRange", "zero multiplier");
  if (factor >= Fn.ORDER) throw new LndError("mulTweakRange", "tweak exceeds the curve order");
  return Fn.toBytes(Fn.mul(toScalar(secret), factor));
}

/** Derives the revocation key from a base key and a per-commitment secret. Mirrors: BOLT 3. */
export function revocationSecret(base: Uint8Array, commitment: Uint8Array): Uint8Array {
  const term = (own: Uint8Array, other: Uint8Array) => {
    const points = [own, other].map((secret) => secp256k1.getPublicKey(secret));
    return Fn.mul(toScalar(own), toScalar(sha256(Buffer.concat(points))));
  };
  return Fn.toBytes(Fn.add(term(base, commitment), term(commitment, base)));
}

/**
 * Tweaks a private key for a taproot output. `scriptRoot` is empty without a script tree. Mirrors:
 * BIP 341.
 */
export function taprootSecret(secret: Uint8Array, scriptRoot: Uint8Array): Uint8Array {
  const point = secp256k1.getPublicKey(secret);
  const evenSecret = point[0] === 2 ? secret : Fn.toBytes(Fn.neg(toScalar(secret)));
  return addTweak(evenSecret, schnorr.utils.taggedHash("TapTweak", point.subarray(1), scriptRoot));
}

/** Creates a Schnorr signature without auxiliary randomness, so that runs are reproducible. */
export function signSchnorr(secret: Uint8Array, digest: Uint8Array): Uint8Array {
  return schnorr.sign(digest, secret, new Uint8Array(32));
}

/** Creates a DER-encoded ECDSA signature. */
export function signDer(secret: Uint8Array, digest: Uint8Array): Uint8Array {
  return secp256k1.sign(digest, secret, { prehash: false, format: "der" });
}
