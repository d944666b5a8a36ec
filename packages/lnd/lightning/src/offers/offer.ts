import type { Network } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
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
  /** How many items one payment may buy, or 0 for any number. Without it, a payer names none. */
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

/** Each network's genesis hash, in wire order. */
export const chainHashes: Readonly<Record<Network, string>> = {
  mainnet: "6fe28c0ab6f1b372c1a6a246ae63f74f931e8365e15a089c68d6190000000000",
  testnet: "43497fd7f826957108f4a30fd9cec3aeba79972084e90ead01ea330900000000",
  testnet4: "43f08bdab050e35b567c864b91f47f50ae725ae2de53bcfbbaf284da00000000",
  signet: "f61eee3b63a380a477a063af32b2bbc97c9ff9f01f2c4225e973988108000000",
  simnet: "f67ad7695d9b662a72ff3d8edbbb2de0bfa67b13974bb9910d116d5cbd863e68",
  regtest: "06226e46111a0b59caaf126043eb5bbf28c34f3a5e332a1fc7b2b73cf188910f",
};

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
