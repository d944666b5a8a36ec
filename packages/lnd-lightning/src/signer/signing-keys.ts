import { LndError, type NodeKeys } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import type { signrpc } from "@leaderlab/proto/lnd";
import { schnorr, secp256k1 } from "@noble/curves/secp256k1.js";
import { bytesToNumberBE } from "@noble/curves/utils.js";
import { parsePublicKey } from "../encoding/parse-public-key.ts";
import type { NodeServices } from "../node/node-services.ts";
import { type IssuedAddress, purposes } from "../onchain/addresses.ts";

const { Fn } = secp256k1.Point;
const scalarOf = (bytes: Uint8Array) => Fn.create(bytesToNumberBE(bytes.subarray(0, 32)));

/** The private key at a locator. */
export function secretAt(
  keys: NodeKeys,
  { key_family, key_index }: signrpc.KeyLocator,
): Uint8Array {
  if (key_family < 0 || key_index < 0) throw new LndError("notSimulated", "a negative key");
  return keys.secretOfFamily(key_family, key_index);
}

/** The private key of an address of the wallet. */
export function secretOfAddress(
  keys: NodeKeys,
  { kind, branch, index }: IssuedAddress,
): Uint8Array {
  return keys.spendKey({ purpose: purposes[kind], coinType: 0, account: 0 }, branch, index);
}

/** Parses a public key that must be compressed. */
export function parseCompressedKey(bytes: Buffer): Buffer {
  if (bytes.length !== 33) throw new LndError("keyNotCompressed");
  return parsePublicKey(bytes);
}

/** The private key of a descriptor: by its locator, or by its public key if the locator is zero. */
export async function findSecret(
  { keys, addresses }: NodeServices,
  descriptor: signrpc.KeyDescriptor | null,
): Promise<Uint8Array> {
  const locator = descriptor?.key_loc ?? { key_family: 0, key_index: 0 };
  const secret = secretAt(keys, locator);
  if (!descriptor?.raw_key_bytes.length) return secret;
  const publicKey = parseCompressedKey(descriptor.raw_key_bytes);
  if (locator.key_family + locator.key_index > 0 || publicKey.equals(keys.ofFamily(0, 0)))
    return secret;
  const derived = keys.secretOfDerived(publicKey);
  if (derived !== undefined) return derived;
  const issued = (await addresses.issued()).find((one) => publicKey.equals(one.publicKey));
  if (issued !== undefined) return secretOfAddress(keys, issued);
  throw new LndError(
    "notSimulated",
    "finding a key that was not derived recently, without key_loc,",
  );
}

/** A key plus a tweak, as for the keys of one commitment. Mirrors: BOLT 3. */
export function addTweak(secret: Uint8Array, tweak: Uint8Array): Uint8Array {
  return Fn.toBytes(Fn.add(scalarOf(secret), scalarOf(tweak)));
}

/** The revocation key of a base key and a commitment's secret. Mirrors: BOLT 3. */
export function revocationSecret(base: Uint8Array, commitment: Uint8Array): Uint8Array {
  const half = (own: Uint8Array, other: Uint8Array) => {
    const points = [own, other].map((secret) => secp256k1.getPublicKey(secret));
    return Fn.mul(scalarOf(own), scalarOf(sha256(Buffer.concat(points))));
  };
  return Fn.toBytes(Fn.add(half(base, commitment), half(commitment, base)));
}

/** The key of a taproot output; the root is empty for one without scripts. Mirrors: BIP 341. */
export function taprootSecret(secret: Uint8Array, scriptRoot: Uint8Array): Uint8Array {
  const point = secp256k1.getPublicKey(secret);
  const even = point[0] === 2 ? secret : Fn.toBytes(Fn.neg(scalarOf(secret)));
  return addTweak(even, schnorr.utils.taggedHash("TapTweak", point.subarray(1), scriptRoot));
}

/** A Schnorr signature without auxiliary randomness, so that runs are repeatable. */
export function signSchnorr(secret: Uint8Array, digest: Uint8Array): Uint8Array {
  return schnorr.sign(digest, secret, new Uint8Array(32));
}

/** An ECDSA signature in DER. */
export function signDer(secret: Uint8Array, digest: Uint8Array): Uint8Array {
  return secp256k1.sign(digest, secret, { prehash: false, format: "der" });
}
