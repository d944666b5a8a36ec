import { hasChange, LndError, type LndRelease } from "@leaderlab/lnd-node";
import type { FallbackAddress } from "../chain/fallback-address.ts";
import { checksumWords, toBytes, toValues, wordsToNumber } from "../encoding/bech32-words.ts";
import { parsePublicKey } from "../encoding/parse-public-key.ts";
import { decodeBlindedPath } from "./blinded-path-field.ts";
import { fieldKinds, type HopHint, hopHintBytes, type PaymentRequest } from "./payment-request.ts";

/** The length of the timestamp, which precedes the tagged fields. */
export const timestampWords = 7;
/** The length of the signature, which follows the tagged fields. */
export const signatureWords = 104;
const hashWords = 52;
const publicKeyWords = 53;

/** The tagged fields that are present in a payment request. */
export type RequestFields = { -readonly [F in keyof PaymentRequest]?: PaymentRequest[F] } & {
  routeHints: (readonly HopHint[])[];
};

/** Parses the tagged fields that have a reader. Throws an `LndError` for an invalid field. */
export function readRequestFields(words: readonly number[], readers: FieldReaders): RequestFields {
  const fields: RequestFields = { routeHints: [] };
  const seen = new Set<number>();
  for (let offset = 0; offset < words.length;) {
    if (words.length - offset < 3) throw new LndError("brokenTaggedField");
    const [kind = 0, high = 0, low = 0] = words.slice(offset, offset + 3);
    const end = offset + 3 + (high << 5) + low;
    if (end > words.length) throw new LndError("invalidFieldLength");
    readers[kind]?.(fields, words.slice(offset + 3, end), seen.has(kind));
    seen.add(kind);
    offset = end;
  }
  return fields;
}

/**
 * Extracts the fields that invoice records do not store from a payment request that this node
 * created. Skips validation, which would cost a hundred times as much.
 */
export function readTrustedRequest(
  text: string,
): Pick<RequestFields, "descriptionHash" | "fallback" | "routeHints"> {
  return readRequestFields(toFieldWords(text), trustedReaders);
}

/** Extracts the payment hash without validating the request. May throw if it is malformed. */
export function peekPaymentHash(text: string): Buffer | undefined {
  return readRequestFields(toFieldWords(text), hashReaders).paymentHash;
}

function toFieldWords(text: string) {
  const words = toValues(text.slice(text.lastIndexOf("1") + 1, -checksumWords));
  return words.slice(timestampWords, -signatureWords);
}

type ReadField = (fields: RequestFields, words: readonly number[], isRepeat: boolean) => void;

/**
 * Creates a reader that keeps only the first occurrence of a field. `read` returns undefined to
 * skip an occurrence.
 */
function firstOccurrence<F extends keyof RequestFields>(
  name: F,
  read: (words: readonly number[]) => RequestFields[F] | undefined,
): ReadField {
  return (fields, words) => {
    if (fields[name] !== undefined) return;
    const value = read(words);
    if (value !== undefined) fields[name] = value;
  };
}

/** Makes a reader reject a second field of its kind. */
function once(reason: "duplicateHash" | "twoPaymentAddrs", read: ReadField): ReadField {
  return (fields, words, isRepeat) => {
    if (isRepeat) throw new LndError(reason);
    read(fields, words, isRepeat);
  };
}

function requireLength(words: readonly number[], length: number): Buffer {
  if (words.length !== length) throw new LndError("fixedFieldLength", words.length, length);
  return toBytes(words);
}

const readHash = (words: readonly number[]) => requireLength(words, hashWords);
const readHashOrSkip = (words: readonly number[]) =>
  words.length === hashWords ? toBytes(words) : undefined;

interface FieldReaders {
  readonly [kind: number]: ReadField;
}

const hashReaders: FieldReaders = {
  [fieldKinds.p]: firstOccurrence("paymentHash", readHashOrSkip),
};

const allReaders: FieldReaders = {
  [fieldKinds.p]: once("duplicateHash", firstOccurrence("paymentHash", readHash)),
  [fieldKinds.s]: once("twoPaymentAddrs", firstOccurrence("paymentAddr", readHash)),
  [fieldKinds.h]: firstOccurrence("descriptionHash", readHash),
  [fieldKinds.d]: firstOccurrence("description", (words) => readText(toBytes(words))),
  [fieldKinds.n]: firstOccurrence("destination", (words) =>
    parsePublicKey(requireLength(words, publicKeyWords)),
  ),
  [fieldKinds.x]: firstOccurrence("expirySeconds", readExpiry),
  [fieldKinds.c]: firstOccurrence("minFinalCltvDelta", (words) =>
    Number(BigInt.asIntN(64, wordsToNumber(words))),
  ),
  [fieldKinds.f]: firstOccurrence("fallback", readFallback),
  [fieldKinds.features]: firstOccurrence("features", readFeatures),
  [fieldKinds.b]: (fields, words) => {
    fields.blindedPaths = [...(fields.blindedPaths ?? []), decodeBlindedPath(toBytes(words))];
  },
  [fieldKinds.r]: (fields, words) => {
    fields.routeHints.push(readHops(toBytes(words), parsePublicKey));
  },
};

/** These skip a field of the wrong length, and a second payment address. */
const skippingReaders: FieldReaders = {
  [fieldKinds.p]: once("duplicateHash", firstOccurrence("paymentHash", readHashOrSkip)),
  [fieldKinds.s]: firstOccurrence("paymentAddr", readHashOrSkip),
  [fieldKinds.h]: firstOccurrence("descriptionHash", readHashOrSkip),
  [fieldKinds.n]: firstOccurrence("destination", (words) =>
    words.length === publicKeyWords ? parsePublicKey(toBytes(words)) : undefined,
  ),
};

/** These accept any description, and empty route hints. */
const lenientReaders: FieldReaders = {
  [fieldKinds.d]: firstOccurrence("description", (words) => toBytes(words).toString()),
  [fieldKinds.r]: (fields, words) => {
    const bytes = toBytes(words);
    if (bytes.length > 0) fields.routeHints.push(readHops(bytes, parsePublicKey));
  },
};

/** Returns the readers of a release. An older one accepts more. */
export function selectReaders(release: LndRelease): FieldReaders {
  return {
    ...allReaders,
    ...(!hasChange(release, "unambiguousInvoices") && skippingReaders),
    ...(!hasChange(release, "duplicatePaymentHash") && hashReaders),
    ...(!hasChange(release, "strictInvoiceDecoding") && lenientReaders),
  };
}

const trustedReaders: FieldReaders = {
  [fieldKinds.h]: firstOccurrence("descriptionHash", readHash),
  [fieldKinds.f]: firstOccurrence("fallback", readFallback),
  [fieldKinds.r]: (fields, words) => {
    fields.routeHints.push(readHops(toBytes(words), (key) => key));
  },
};

const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

function readText(bytes: Buffer): string {
  try {
    return decoder.decode(bytes);
  } catch {
    throw new LndError("descriptionNotText");
  }
}

function readFallback(words: readonly number[]): FallbackAddress | undefined {
  if (words.length < 2) throw new LndError("emptyFallback");
  const [version = 0, ...rest] = words;
  if (![0, 1, 17, 18].includes(version)) return undefined;
  const program = toBytes(rest);
  if (version === 0 && program.length !== 20 && program.length !== 32) {
    throw new LndError("fallbackProgramLength", program.length);
  }
  if (version === 1 && program.length !== 32) throw new LndError("fallbackTaprootLength");
  if (version > 1 && program.length !== 20) {
    throw new LndError("fallbackHashLength", version === 17 ? "pkHash" : "scriptHash");
  }
  return { version, program };
}

function readFeatures(words: readonly number[]): readonly number[] {
  const bits = words.flatMap((word, index) =>
    [0, 1, 2, 3, 4]
      .filter((bit) => (word >> bit) & 1)
      .map((bit) => (words.length - 1 - index) * 5 + bit),
  );
  return bits.sort((a, b) => a - b);
}

/** Decodes the hops of a route hint. Throws an `LndError` if they are invalid. */
export function readHops(bytes: Buffer, readKey: (bytes: Buffer) => Buffer): readonly HopHint[] {
  if (bytes.length % hopHintBytes !== 0) throw new LndError("hopHintLength");
  if (bytes.length === 0) throw new LndError("emptyRouteHint");
  return Array.from({ length: bytes.length / hopHintBytes }, (_value, index) => {
    const hop = bytes.subarray(index * hopHintBytes, (index + 1) * hopHintBytes);
    return {
      nodeId: readKey(hop.subarray(0, 33)),
      channelId: hop.readBigUInt64BE(33),
      feeBaseMsat: hop.readUInt32BE(41),
      feeProportionalMillionths: hop.readUInt32BE(45),
      cltvExpiryDelta: hop.readUInt16BE(49),
    };
  });
}

/** Reads an expiry in seconds. lnd keeps it in nanoseconds, which wrap around after 292 years. */
function readExpiry(words: readonly number[]): number {
  const nsPerSecond = 1_000_000_000n;
  return Number(BigInt.asIntN(64, wordsToNumber(words) * nsPerSecond) / nsPerSecond);
}
