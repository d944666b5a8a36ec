import { isUtf8 } from "node:buffer";
import type { Network } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { ByteReader } from "../encoding/byte-reader.ts";
import { parsePublicKey } from "../encoding/parse-public-key.ts";
import { currencyCodes } from "./currency-codes.ts";
import { decodeMessagePaths } from "./message-path.ts";
import { type EncodedOffer, getChainHash, type Offer, offerTypes } from "./offer.ts";
import { readOfferText } from "./read-offer-text.ts";

type Records = ReadonlyMap<bigint, Buffer>;

const maxRecordBytes = 65_535n;
const maxChains = 32;
/** The only feature that an offer may require: payments in several parts. */
const mppBit = 16;

/** Thrown for an offer that is valid, but has expired. */
export class OfferExpiredError extends Error {
  constructor() {
    super("validate: offer has expired");
  }
}

/**
 * Decodes an offer and checks that it can be paid on a network at a time. Throws an error with
 * lnd's text if not. Mirrors: lnd bolt12.DecodeOfferString.
 */
export function decodeOffer(text: string, network: Network, nowUnixMs: number): EncodedOffer {
  const bytes = readOfferText(text);
  const records = new Map<bigint, Buffer>();
  const offer: Offer = {};
  try {
    for (const [type, value] of readRecords(new ByteReader(bytes))) {
      records.set(type, value);
      Object.assign(offer, readers[Number(type)]?.(value));
    }
  } catch (error) {
    throw new Error(`decode offer: decode stream: ${(error as Error).message}`);
  }
  const problem = findUnknownPart(offer, records) ?? findMissingPart(offer, network);
  if (problem !== undefined) throw new Error(`validate: ${problem}`);
  if (offer.expiryUnix !== undefined && Math.floor(nowUnixMs / 1000) > offer.expiryUnix)
    throw new OfferExpiredError();
  const textProblem = findInvalidText(offer, records);
  if (textProblem !== undefined) throw new Error(`validate: ${textProblem}`);
  return { ...offer, text, hash: sha256(bytes) };
}

function* readRecords(reader: ByteReader): Generator<[type: bigint, value: Buffer]> {
  for (let previous = -1n; reader.remaining > 0;) {
    const type = reader.readBigSize();
    if (type <= previous) throw new Error("tlv stream is not canonical");
    const length = reader.readBigSize();
    if (length > maxRecordBytes) throw new Error("record is too large");
    if (length > reader.remaining) throw new Error("unexpected EOF");
    yield [type, reader.read(Number(length))];
    previous = type;
  }
}

const readers: Readonly<Record<number, (value: Buffer) => Offer>> = {
  [offerTypes.chains]: (value) => ({ chains: readChains(value) }),
  [offerTypes.metadata]: () => ({}),
  [offerTypes.currency]: (value) => ({ currency: value.toString() }),
  [offerTypes.amount]: (value) => ({ amount: readTruncated(value) }),
  [offerTypes.description]: (value) => ({ description: value.toString() }),
  [offerTypes.features](features) {
    if (features[0] === 0) throw new Error("non-minimal feature vector encoding");
    return { features };
  },
  [offerTypes.expiryUnix]: (value) => ({ expiryUnix: readTruncated(value) }),
  [offerTypes.paths]: (value) => ({ paths: decodeMessagePaths(value) }),
  [offerTypes.issuer]: (value) => ({ issuer: value.toString() }),
  [offerTypes.maxQuantity]: (value) => ({ maxQuantity: readTruncated(value) }),
  [offerTypes.issuerId](value) {
    if (value.length !== 33)
      throw wrongLength("**secp256k1.PublicKey", "**btcec.PublicKey", value, 33);
    return { issuerId: parsePublicKey(value) };
  },
};

function wrongLength(got: string, want: string, { length }: Buffer, expected: number): Error {
  return new Error(
    `ErrTypeForDecoding want (type: ${want}, length: ${expected}), got (type: ${got}, length: ${length})`,
  );
}

function readChains(value: Buffer): string[] {
  if (value.length % 32 !== 0)
    throw new Error(`chains length ${value.length} not a multiple of 32`);
  const chains = value.toString("hex").match(/.{64}/g) ?? [];
  if (chains.length <= maxChains) return chains;
  throw new Error(`offer_chains exceeds maxOfferChains: ${chains.length} > ${maxChains}`);
}

function readTruncated(value: Buffer): bigint {
  if (value.length > 8) throw wrongLength("*uint64", "*uint64", value, 8);
  if (value[0] === 0) throw new Error("truncated uint not minimally encoded");
  return BigInt(`0x0${value.toString("hex")}`);
}

/** Returns lnd's error for a TLV type out of range, or for an unknown required record or feature. */
function findUnknownPart(
  { features = Buffer.alloc(0) }: Offer,
  records: Records,
): string | undefined {
  for (const type of records.keys()) {
    const isAllowed = (type >= 1 && type <= 79) || (type >= 1e9 && type < 2e9);
    if (!isAllowed) return `TLV type outside allowed range: type ${type}`;
    if (type % 2n === 0n && !(Number(type) in readers))
      return `unknown even TLV type: type ${type}`;
  }
  for (let bit = 0; bit < 8 * features.length; bit += 2) {
    const isSet = ((features.at(-1 - (bit >> 3)) ?? 0) >> (bit % 8)) & 1;
    if (isSet && bit !== mppBit) return `unknown even feature bit set: bit ${bit}`;
  }
  return undefined;
}

function findMissingPart(offer: Offer, network: Network): string | undefined {
  const { chains = [getChainHash("mainnet")], amount, paths } = offer;
  if (chains.length === 0) return "offer_chains present but empty";
  if (!chains.includes(getChainHash(network))) return "offer does not support our chain";
  if (amount !== undefined && offer.description === undefined)
    return "offer_amount set without offer_description";
  if (amount === 0n) return "offer_amount must be greater than zero";
  if (offer.currency !== undefined && amount === undefined)
    return "offer_currency set without offer_amount";
  if ((offer.issuerId ?? paths) === undefined) return "neither offer_issuer_id nor offer_paths set";
  return paths?.length === 0 ? "blinded paths field present but empty" : undefined;
}

function findInvalidText({ currency }: Offer, records: Records): string | undefined {
  for (const name of ["currency", "description", "issuer"] as const) {
    const value = records.get(BigInt(offerTypes[name]));
    if (value !== undefined && !isUtf8(value)) return `invalid UTF-8: offer_${name}`;
  }
  if (currency === undefined) return undefined;
  const invalid = "invalid offer_currency: currency: tag is not";
  if (!/^[a-z]{3}$/i.test(currency)) return `${invalid} well-formed`;
  const isKnown = currencyCodes.includes(currency.toLowerCase());
  return isKnown ? undefined : `${invalid} a recognized currency`;
}
