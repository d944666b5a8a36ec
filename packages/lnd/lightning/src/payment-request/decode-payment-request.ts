import {
  hasChange,
  LndError,
  type LndRelease,
  recoverPublicKey,
  verifyDigest,
} from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { toBytes } from "../encoding/bech32-words.ts";
import {
  checkComplete,
  checkUnambiguous,
  parsePaymentRequest,
  type RequestNetwork,
} from "./parse-payment-request.ts";
import {
  defaultExpirySeconds,
  defaultFinalCltvDelta,
  type PaymentRequest,
} from "./payment-request.ts";

/** A decoded payment request, with its payee and all defaults filled in. */
export interface DecodedRequest extends PaymentRequest {
  /** A compressed public key, 33 bytes. */
  readonly destination: Buffer;
  readonly expirySeconds: number;
  readonly minFinalCltvDelta: number;
}

/**
 * Decodes a payment request. Throws an `LndError` at the first problem. Mirrors: lnd zpay32 Decode.
 */
export function decodePaymentRequest(
  text: string,
  network: RequestNetwork,
  release: LndRelease,
): DecodedRequest {
  const parsed = parsePaymentRequest(text, network, release);
  const { amountText, signedWords, signature, ...fields } = parsed;
  const prefix = Buffer.from(`ln${network.prefix}${amountText}`);
  const digest = sha256(Buffer.concat([prefix, toBytes(signedWords, true)]));
  const destination = verifyPayee(fields.destination, digest, signature);
  const paymentHash = checkComplete(fields);
  checkUnambiguous(parsed, release);
  return {
    features: [],
    expirySeconds: defaultExpirySeconds,
    minFinalCltvDelta: assumedCltvDelta(release),
    ...fields,
    networkPrefix: network.prefix,
    paymentHash,
    destination,
  };
}

function assumedCltvDelta(release: LndRelease): number {
  if (hasChange(release, "assumedCltvDelta24")) return defaultFinalCltvDelta;
  return hasChange(release, "assumedCltvDelta18") ? 18 : 9;
}

function verifyPayee(declaredKey: Buffer | undefined, digest: Buffer, signature: Buffer): Buffer {
  const compact = signature.subarray(0, 64);
  if (declaredKey !== undefined) {
    if (!verifyDigest(compact, digest, declaredKey)) throw new LndError("requestSignature");
    return declaredKey;
  }
  const recoveredKey = recoverPublicKey(compact, signature[64] ?? 0, digest);
  if (recoveredKey === undefined) throw new LndError("requestSignature");
  return recoveredKey;
}
