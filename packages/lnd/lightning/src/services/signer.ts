import { hasChange, LndError, type NodeKeys, signDigest, verifyDigest } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import * as lnd from "@leaderlab/proto/lnd";
import { type Implementation, implement } from "@leaderlab/rpc";
import { schnorr, secp256k1 } from "@noble/curves/secp256k1.js";
import { parsePublicKey } from "../encoding/parse-public-key.ts";
import type { NodeServices } from "../node/node-services.ts";
import { withErrorContext } from "../signer/in-context.ts";
import { inputHandlers } from "../signer/input-handlers.ts";
import { musigHandlers } from "../signer/musig-handlers.ts";
import {
  getPrivateKey,
  multiplyByTweak,
  parseCompressedKey,
  signDer,
  signSchnorr,
  taprootSecret,
} from "../signer/signing-keys.ts";
import type { HandlerDeps } from "./handler-deps.ts";

/** The locator of the identity key, which is the default. */
const identityKey = { key_family: 6, key_index: 0 } as const;
/** The header byte of a compact signature with a compressed key. The recovery id is added to it. */
const compactHeader = 31;
/** How many keys of a family are scanned for a public key. lnd scans 100,000. */
const maxScannedKeys = 200;

/** Creates lnd's Signer service. */
export function createSigner({ getServices }: HandlerDeps): Implementation {
  return implement(lnd.signer, {
    ...inputHandlers(getServices),
    ...musigHandlers(getServices),
    SignMessage: async (request) => ({ signature: await signMessage(request, getServices()) }),
    VerifyMessage: (request) => ({ valid: verifyMessage(request) }),
    async DeriveSharedKey({ ephemeral_pubkey: key, key_loc, key_desc }) {
      if (key.length === 0) throw new LndError("noEphemeralKey");
      const ephemeralKey = withErrorContext("error in ephemeral pubkey", () =>
        parseCompressedKey(key),
      );
      if (key_loc !== null && key_desc !== null) throw new LndError("keyLocatorTwice");
      await requireFamily(
        getServices(),
        key_desc?.key_loc ?? key_loc ?? identityKey,
        "unable to derive shared key",
      );
      const { keys } = getServices();
      const secret = key_desc
        ? scanFamily(keys, key_desc)
        : getPrivateKey(keys, key_loc ?? identityKey);
      return { shared_key: sha256(secp256k1.getSharedSecret(secret, ephemeralKey, true)) };
    },
  });
}

/** Rejects with an `LndError` unless a key's family has an account. Older releases create it. */
async function requireFamily(
  { addresses, release }: NodeServices,
  { key_family }: lnd.signrpc.KeyLocator,
  context: string,
): Promise<void> {
  if (!hasChange(release, "customKeyFamilies")) await addresses.addFamily(key_family);
  else if (!(await addresses.hasFamily(key_family)))
    throw new LndError("familyWithoutAccount", context);
}

async function signMessage(
  request: lnd.signrpc.SignMessageReq,
  services: NodeServices,
): Promise<Uint8Array> {
  const { schnorr_sig_mul_tweak: factor } = request;
  const { msg, key_loc, compact_sig, schnorr_sig, schnorr_sig_tap_tweak: root } = request;
  if (msg.length === 0) throw new LndError("signNoMessage");
  if (key_loc === null) throw new LndError("signNoKey");
  if (schnorr_sig && compact_sig) throw new LndError("schnorrCompact");
  if (request.tag.length > 0) checkTag(request);
  if (factor.length > 0 && !schnorr_sig) throw new LndError("mulTweakWithoutSchnorr");
  await requireFamily(services, key_loc, "can't sign the hash");
  const key = getPrivateKey(services.keys, key_loc);
  const secret = factor.length > 0 ? multiplyByTweak(key, factor) : key;
  const digest = hashMessage(request.double_hash ? sha256(msg) : msg, request.tag);
  if (schnorr_sig)
    return signSchnorr(root.length > 0 ? taprootSecret(secret, root) : secret, digest);
  if (!compact_sig) return signDer(secret, digest);
  const { signature, recoveryId } = signDigest(secret, digest);
  return Buffer.of(compactHeader + recoveryId, ...signature);
}

function checkTag({ tag, schnorr_sig, double_hash }: lnd.signrpc.SignMessageReq): void {
  if (!schnorr_sig) throw new LndError("tagWithoutSchnorr");
  if (tag.toString().startsWith("BIP0340")) throw new LndError("tagBip340");
  if (tag.toString().startsWith("TapSighash")) throw new LndError("tagSighash");
  if (double_hash) throw new LndError("tagAndDoubleHash");
}

function verifyMessage(request: lnd.signrpc.VerifyMessageReq): boolean {
  const { msg, signature, pubkey, is_schnorr_sig, tag } = request;
  if (msg.length === 0) throw new LndError("verifyNoMessage");
  if (signature.length === 0) throw new LndError("verifyNoSignature");
  if (pubkey.length === 0) throw new LndError("verifyNoKey");
  if (!is_schnorr_sig && tag.length > 0) throw new LndError("tagWithoutSchnorr");
  const digest = hashMessage(msg, tag);
  const parseKey = is_schnorr_sig ? parseXOnlyKey : parsePublicKey;
  const key = withErrorContext("unable to parse pubkey", () => parseKey(pubkey));
  if (is_schnorr_sig) {
    return withErrorContext("can't parse Schnorr signature", () =>
      schnorr.verify(signature, digest, key),
    );
  }
  const parsed = withErrorContext("failed to decode signature", () =>
    secp256k1.Signature.fromBytes(signature, "der"),
  );
  return verifyDigest(Buffer.from(parsed.toBytes()), digest, key);
}

function parseXOnlyKey(bytes: Buffer): Buffer {
  if (bytes.length !== 32) throw new LndError("schnorrKeyLength", bytes.length);
  return parsePublicKey(Buffer.of(2, ...bytes)).subarray(1);
}

/**
 * Returns the private key for a descriptor: by its locator, or by scanning its family for the
 * public key.
 */
function scanFamily(
  keys: NodeKeys,
  { key_loc, raw_key_bytes }: lnd.signrpc.KeyDescriptor,
): Uint8Array {
  if (key_loc === null) throw new LndError("descriptorWithoutLocator");
  if (raw_key_bytes.length === 0) return getPrivateKey(keys, key_loc);
  if (key_loc.key_index !== 0) throw new LndError("keyAndIndex");
  const target = withErrorContext("error in raw pubkey", () => parseCompressedKey(raw_key_bytes));
  for (let key_index = 0; key_index < maxScannedKeys; key_index += 1) {
    const secret = getPrivateKey(keys, { ...key_loc, key_index });
    if (target.equals(keys.familyPublicKey(key_loc.key_family, key_index))) return secret;
  }
  throw new LndError("cannotDeriveKey");
}

/** Returns a message's SHA-256, or its tagged hash if there is a tag. Mirrors: BIP 340. */
function hashMessage(message: Buffer, tag: Buffer): Buffer {
  if (tag.length === 0) return sha256(message);
  const hashedTag = sha256(tag);
  return sha256(Buffer.concat([hashedTag, hashedTag, message]));
}
