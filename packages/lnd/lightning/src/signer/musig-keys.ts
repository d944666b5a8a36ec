import type { musig2 } from "@leaderlab/ledger/signing";
import { LndError } from "@leaderlab/lnd-node";
import type { signrpc } from "@leaderlab/proto/lnd";
import { schnorr } from "@noble/curves/secp256k1.js";
import { parsePublicKey } from "../encoding/parse-public-key.ts";
import { withErrorContext } from "./in-context.ts";

/** The signers of a MuSig2 signature and their combined key. */
export interface MusigKeys {
  /** The MuSig2 implementation, which is loaded lazily. */
  readonly library: typeof musig2;
  /** The signers' public keys, sorted. */
  readonly signers: Buffer[];
  readonly tweaks: Uint8Array[];
  readonly isXOnly: boolean[];
  /** The 32-byte combined key before the tweaks. */
  readonly internalKey: Uint8Array;
  /** The 33-byte combined key after the tweaks. */
  readonly combinedKey: Uint8Array;
}

/**
 * Aggregates keys as in BIP 327. As in lnd, a taproot tweak replaces the other tweaks. Rejects with
 * an `LndError`.
 */
export async function combineKeys(request: signrpc.MuSig2CombineKeysRequest): Promise<MusigKeys> {
  const { version, taproot_tweak: taproot } = request;
  if (version !== "MUSIG2_VERSION_V100RC2") throw new LndError("musigVersion", version);
  const signers = withErrorContext("error parsing all signer public keys", () =>
    parseSigners(request.all_signer_pubkeys),
  );
  if (request.tweaks.some(({ tweak }) => tweak.length === 0)) throw new LndError("musigEmptyTweak");
  const { musig2: library } = await import("@leaderlab/ledger/signing");
  const internalKey = library.keyAggExport(library.keyAggregate(signers));
  const tweakDescs = taproot === null ? request.tweaks : [taprootTweak(internalKey, taproot)];
  const tweaks = tweakDescs.map(({ tweak }) => Buffer.concat([tweak], 32));
  const isXOnly = tweakDescs.map(({ is_x_only }) => is_x_only);
  const { aggPublicKey } = withErrorContext("error combining keys", () =>
    library.keyAggregate(signers, tweaks, isXOnly),
  );
  return { library, signers, tweaks, isXOnly, internalKey, combinedKey: aggPublicKey.toBytes() };
}

function parseSigners(keys: readonly Buffer[]): Buffer[] {
  if (keys.length < 2) throw new LndError("musigFewKeys");
  const parse = (key: Buffer, index: number) =>
    withErrorContext(
      `error parsing signer public key ${index} for v1.0.0rc2 (compressed format)`,
      () => parsePublicKey(key),
    );
  return keys.map(parse).sort(Buffer.compare);
}

function taprootTweak(key: Uint8Array, { key_spend_only, script_root }: signrpc.TaprootTweakDesc) {
  if (!key_spend_only && script_root.length === 0) throw new LndError("musigEmptyRoot");
  const root = Buffer.concat([script_root], key_spend_only ? 0 : 32);
  return { tweak: schnorr.utils.taggedHash("TapTweak", key, root), is_x_only: true };
}
