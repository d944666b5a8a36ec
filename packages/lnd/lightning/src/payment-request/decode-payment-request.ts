import {
  hasChange,
  LndError,
  type LndRelease,
  recoverPublicKey,
  verifyDigest,
} from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { decodeBech32, toBytes, wordsToNumber } from "../encoding/bech32-words.ts";
import { decodeAmount } from "./amount.ts";
import {
  defaultExpirySeconds,
  defaultFinalCltvDelta,
  maxRequestLength,
  type PaymentRequest,
} from "./payment-request.ts";
import {
  lenientReaders,
  readRequestFields,
  signatureWords,
  timestampWords,
} from "./request-fields.ts";

/** A decoded payment request, with its payee and all defaults filled in. */
export interface DecodedRequest extends PaymentRequest {
  /** A compressed public key, 33 bytes. */
  readonly destination: Buffer;
  readonly expirySeconds: number;
  readonly minFinalCltvDelta: number;
}

/** The network that a payment request must be for. */
export interface RequestNetwork {
  readonly name: string;
  /** The prefix after `ln`, such as `bcrt`. */
  readonly prefix: string;
}

/**
 * Decodes a payment request. Throws an `LndError` at the first problem. Mirrors: lnd zpay32 Decode.
 */
export function decodePaymentRequest(
  text: string,
  network: RequestNetwork,
  release: LndRelease,
): DecodedRequest {
  if (text.length > maxRequestLength) throw new LndError("requestTooLarge");
  const { prefix, words } = decodeBech32(text);
  if (prefix.length < 3) throw new LndError("requestPrefixTooShort");
  if (!prefix.startsWith("ln")) throw new LndError("requestPrefix");
  if (!prefix.startsWith(network.prefix, 2)) throw new LndError("requestNetwork", network.name);
  const amount = prefix.slice(2 + network.prefix.length);
  const amountMsat = amount === "" ? undefined : decodeAmount(amount);
  if (words.length < signatureWords) throw new LndError("shortRequest");
  const signedWords = words.slice(0, -signatureWords);
  if (signedWords.length < timestampWords)
    throw new LndError("shortRequestData", signedWords.length);
  const readers = hasChange(release, "strictInvoiceDecoding") ? undefined : lenientReaders;
  const fields = readRequestFields(signedWords.slice(timestampWords), readers);
  const signedBytes = Buffer.concat([Buffer.from(prefix), toBytes(signedWords, true)]);
  const signature = toBytes(words.slice(-signatureWords), true);
  const digest = sha256(signedBytes);
  const destination = verifyPayee(fields.destination, digest, signature);
  const { paymentHash, description, descriptionHash } = fields;
  if (paymentHash === undefined) throw new LndError("requestWithoutHash");
  if (description !== undefined && descriptionHash !== undefined) {
    throw new LndError("requestDescribedTwice");
  }
  if (description === undefined && descriptionHash === undefined) {
    throw new LndError("requestNotDescribed");
  }
  return {
    features: [],
    expirySeconds: defaultExpirySeconds,
    minFinalCltvDelta: assumedCltvDelta(release),
    ...fields,
    networkPrefix: network.prefix,
    ...(amountMsat !== undefined && { amountMsat }),
    timestampUnix: Number(wordsToNumber(signedWords.slice(0, timestampWords))),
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
