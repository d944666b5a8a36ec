import type { Network } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { genesisHash } from "../chain/chain-tip.ts";
import { toChars, toWords } from "../encoding/bech32-words.ts";
import { encodeRecords } from "../htlc/custom-records.ts";
import { encodeMessagePath, type MessagePath } from "./message-path.ts";

/** A BOLT 12 offer: a payment code that can be paid many times. */
export interface Offer {
  /** The genesis hashes in hex, in wire order. An offer without any is for mainnet. */
  readonly chains?: readonly string[] | undefined;
  readonly currency?: string | undefined;
  /** The price of one item, in millisatoshis unless there is a `currency`. */
  readonly amount?: bigint | undefined;
  readonly description?: string | undefined;
  readonly features?: Buffer | undefined;
  readonly expiryUnix?: bigint | undefined;
  readonly paths?: readonly MessagePath[] | undefined;
  readonly issuer?: string | undefined;
  /** The maximum quantity per payment, or 0 for no limit. If unset, payers must not send a quantity. */
  readonly maxQuantity?: bigint | undefined;
  readonly issuerId?: Buffer | undefined;
}

/** An offer with its text and the SHA-256 of its records, by which lnd identifies it. */
export interface EncodedOffer extends Offer {
  readonly text: string;
  readonly hash: Buffer;
}

export const offerPrefix = "lno";

/** The TLV type of each field. */
export const offerTypes = {
  chains: 2,
  metadata: 4,
  currency: 6,
  amount: 8,
  description: 10,
  features: 12,
  expiryUnix: 14,
  paths: 16,
  issuer: 18,
  maxQuantity: 20,
  issuerId: 22,
} as const;

/** Returns a network's genesis hash in wire order, as hex. */
export function getChainHash(network: Network): string {
  return Buffer.from(genesisHash(network), "hex").reverse().toString("hex");
}

/** Encodes an offer as TLV records, in bech32 without a checksum. */
export function encodeOffer(offer: Offer): EncodedOffer {
  const { chains, paths } = offer;
  const values = {
    ...offer,
    chains: chains && Buffer.from(chains.join(""), "hex"),
    paths: paths && Buffer.concat(paths.map(encodeMessagePath)),
  };
  const records = Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : [[offerTypes[name as keyof Offer], toHex(value)]],
  );
  const bytes = encodeRecords(Object.fromEntries(records));
  return { ...offer, text: `${offerPrefix}1${toChars(toWords(bytes))}`, hash: sha256(bytes) };
}

function toHex(value: bigint | string | Buffer): string {
  if (typeof value !== "bigint") return Buffer.from(value).toString("hex");
  // A truncated integer has no leading zero bytes.
  return value
    .toString(16)
    .padStart(16, "0")
    .replace(/^(00)+/, "");
}
