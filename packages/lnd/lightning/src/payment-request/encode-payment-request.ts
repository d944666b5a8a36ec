import { LndError, type SignDigest } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { encodeBech32, numberToWords, toBytes, toWords } from "../encoding/bech32-words.ts";
import { encodeAmount } from "./amount.ts";
import { encodeBlindedPath } from "./blinded-path-field.ts";
import { fieldKinds, type HopHint, hopHintBytes, type PaymentRequest } from "./payment-request.ts";

const timestampWords = 7;
/** The largest field length, which must fit into two words. */
const maxFieldWords = 1023;

/**
 * Encodes and signs a payment request, with its fields in lnd's order. Throws an `LndError` if a
 * field is too long. Mirrors: lnd zpay32 Invoice.Encode.
 */
export function encodePaymentRequest(request: PaymentRequest, sign: SignDigest): string {
  const prefix = `ln${request.networkPrefix}${
    request.amountMsat === undefined ? "" : encodeAmount(request.amountMsat)
  }`;
  const timestamp = numberToWords(request.timestampUnix);
  const words = [
    ...Array.from({ length: timestampWords - timestamp.length }, () => 0),
    ...timestamp,
    ...encodeFields(request),
  ];
  const signedBytes = Buffer.concat([Buffer.from(prefix), toBytes(words, true)]);
  const { signature, recoveryId } = sign(sha256(signedBytes));
  const signatureWords = toWords(Buffer.concat([signature, Buffer.from([recoveryId])]));
  return encodeBech32({ prefix, words: [...words, ...signatureWords] });
}

function encodeFields(request: PaymentRequest): readonly number[] {
  const { description, descriptionHash, minFinalCltvDelta, expirySeconds, fallback } = request;
  return [
    ...field(fieldKinds.p, toWords(request.paymentHash)),
    ...(description === undefined ? [] : field(fieldKinds.d, toWords(Buffer.from(description)))),
    ...(descriptionHash === undefined ? [] : field(fieldKinds.h, toWords(descriptionHash))),
    ...(minFinalCltvDelta === undefined
      ? []
      : field(fieldKinds.c, numberToWords(minFinalCltvDelta))),
    ...(expirySeconds === undefined ? [] : field(fieldKinds.x, numberToWords(expirySeconds))),
    ...(fallback === undefined
      ? []
      : field(fieldKinds.f, [fallback.version, ...toWords(fallback.program)])),
    ...request.routeHints.flatMap((hops) =>
      field(fieldKinds.r, toWords(Buffer.concat(hops.map(encodeHopHint)))),
    ),
    ...(request.blindedPaths ?? []).flatMap((path) =>
      field(fieldKinds.b, toWords(encodeBlindedPath(path))),
    ),
    ...(request.paymentAddr === undefined ? [] : field(fieldKinds.s, toWords(request.paymentAddr))),
    ...(request.features.length === 0
      ? []
      : field(fieldKinds.features, featureWords(request.features))),
  ];
}

/** Encodes a tagged field: its type, its length in two words, and its data. */
function field(kind: number, words: readonly number[]): readonly number[] {
  if (words.length > maxFieldWords) throw new LndError("fieldTooLong", words.length);
  return [kind, words.length >> 5, words.length & 31, ...words];
}

/** Encodes one hop of a route hint. */
export function encodeHopHint(hop: HopHint): Buffer {
  const bytes = Buffer.alloc(hopHintBytes);
  bytes.set(hop.nodeId, 0);
  bytes.writeBigUInt64BE(hop.channelId, 33);
  bytes.writeUInt32BE(hop.feeBaseMsat, 41);
  bytes.writeUInt32BE(hop.feeProportionalMillionths, 45);
  bytes.writeUInt16BE(hop.cltvExpiryDelta & 0xffff, 49);
  return bytes;
}

/** Encodes feature bits as a big-endian vector, in as few words as possible. */
function featureWords(features: readonly number[]): readonly number[] {
  const words = Array.from({ length: Math.floor(Math.max(...features) / 5) + 1 }, () => 0);
  for (const bit of features) {
    const index = words.length - 1 - Math.floor(bit / 5);
    words[index] = (words[index] ?? 0) | (1 << (bit % 5));
  }
  return words;
}
