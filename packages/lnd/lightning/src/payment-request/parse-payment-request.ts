import { hasChange, LndError, type LndRelease, latestRelease } from "@leaderlab/lnd-node";
import { secp256k1 } from "@noble/curves/secp256k1.js";
import { bytesToNumberBE } from "@noble/curves/utils.js";
import { decodeBech32, toBytes, toWords, wordsToNumber } from "../encoding/bech32-words.ts";
import { decodeAmount } from "./amount.ts";
import { maxRequestLength } from "./payment-request.ts";
import {
  type RequestFields,
  readRequestFields,
  selectReaders,
  signatureWords,
  timestampWords,
} from "./request-fields.ts";

/** The network that a payment request must be for. */
export interface RequestNetwork {
  readonly name: string;
  /** The prefix after `ln`, such as `bcrt`. */
  readonly prefix: string;
}

/** The contents of a payment request whose signature has not been verified. */
export interface ParsedRequest extends RequestFields {
  readonly timestampUnix: number;
  /** The text between the network's prefix and the data, such as `10u`. */
  readonly amountText: string;
  /** The timestamp and the tagged fields. */
  readonly signedWords: readonly number[];
  /** The 64 bytes of the signature, and its recovery id. */
  readonly signature: Buffer;
}

/** The length of the longest amount that lnd writes. */
const maxAmountLength = 21;

/** Reads the parts of a payment request. Throws an `LndError` at the first problem. */
export function parsePaymentRequest(
  text: string,
  network: RequestNetwork,
  release: LndRelease,
): ParsedRequest {
  if (text.length > maxRequestLength) throw new LndError("requestTooLarge");
  const { prefix, words } = decodeBech32(text);
  if (prefix.length < 3) throw new LndError("requestPrefixTooShort");
  if (!prefix.startsWith("ln")) throw new LndError("requestPrefix");
  if (!prefix.startsWith(network.prefix, 2)) throw new LndError("requestNetwork", network.name);
  const amountText = prefix.slice(2 + network.prefix.length);
  const amount = amountText === "" ? {} : { amountMsat: decodeAmount(amountText) };
  if (words.length < signatureWords) throw new LndError("shortRequest");
  const signedWords = words.slice(0, -signatureWords);
  return {
    ...amount,
    ...readSignedWords(signedWords, release),
    timestampUnix: Number(wordsToNumber(signedWords.slice(0, timestampWords))),
    amountText,
    signedWords,
    signature: toBytes(words.slice(-signatureWords), true),
  };
}

function readSignedWords(words: readonly number[], release: LndRelease): RequestFields {
  if (words.length < timestampWords) throw new LndError("shortRequestData", words.length);
  return readRequestFields(words.slice(timestampWords), selectReaders(release));
}

/** Throws an `LndError` if a request lacks a field that it needs. Returns its payment hash. */
export function checkComplete({
  paymentHash,
  description,
  descriptionHash,
}: RequestFields): Buffer {
  if (paymentHash === undefined) throw new LndError("requestWithoutHash");
  if (description !== undefined && descriptionHash !== undefined) {
    throw new LndError("requestDescribedTwice");
  }
  if (description === undefined && descriptionHash === undefined) {
    throw new LndError("requestNotDescribed");
  }
  return paymentHash;
}

/** Throws an `LndError` if the request's signature could also pass for that of another request. */
export function checkUnambiguous(request: ParsedRequest, release: LndRelease): void {
  if (!hasChange(release, "unambiguousInvoices")) return;
  const s = bytesToNumberBE(request.signature.subarray(32, 64));
  if (request.destination && s > secp256k1.Point.Fn.ORDER / 2n) throw new LndError("requestHighS");
  if (hasSecondReading(request, release)) throw new LndError("ambiguousRequest");
}

/**
 * The signature covers the amount and the data as one string of bytes, but not where the amount
 * ends. Mirrors: lnd zpay32 validateSignatureBoundary.
 */
function hasSecondReading(request: ParsedRequest, release: LndRelease): boolean {
  const { amountText, signedWords } = request;
  const signed = Buffer.concat([Buffer.from(amountText), toBytes(signedWords, true)]);
  for (let length = 0; length <= maxAmountLength; length++) {
    const [amount, data] = [signed.toString("latin1", 0, length), signed.subarray(length)];
    if (!/^(\d+[munp]?)?$/.test(amount)) break;
    const words = toWords(data);
    // Zero padding makes up to two numbers of words give the same bytes.
    for (const count of [words.length, words.length - 1, words.length - 2]) {
      const candidate = words.slice(0, count);
      if (length === amountText.length && count === signedWords.length) continue;
      if (toBytes(candidate, true).equals(data) && isValid(amount, candidate, release)) return true;
    }
  }
  return false;
}

function isValid(amount: string, words: readonly number[], release: LndRelease) {
  try {
    if (amount !== "") decodeAmount(amount);
    checkComplete(readSignedWords(words, release));
    return true;
  } catch (error) {
    if (error instanceof LndError) return false;
    throw error;
  }
}

/**
 * Returns why the newest release rejects a payment request on the request's own network, apart from
 * a wrong signature or a missing field.
 */
export function findRequestFault(text: string): LndError["reason"] | undefined {
  const prefix = /^ln([a-z]+)/.exec(text.toLowerCase())?.[1];
  if (prefix === undefined) return undefined;
  try {
    checkUnambiguous(
      parsePaymentRequest(text, { name: prefix, prefix }, latestRelease),
      latestRelease,
    );
    return undefined;
  } catch (error) {
    if (error instanceof LndError) return error.reason;
    throw error;
  }
}
