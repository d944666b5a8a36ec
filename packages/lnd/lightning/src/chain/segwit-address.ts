import { LndError } from "@leaderlab/lnd-node";
import { checksumText, toBytes, toValues } from "../encoding/bech32-words.ts";
import type { FallbackAddress } from "./fallback-address.ts";

/** The prefixes of all networks. */
const prefixes = ["bc", "tb", "bcrt", "sb"];
const [minLength, maxLength, checksumLength] = [8, 90, 6];

/** A segwit address and its prefix, which identifies the network. */
export interface SegwitAddress extends FallbackAddress {
  readonly prefix: string;
}

/**
 * Returns whether a string starts like a segwit address. Mirrors: btcd
 * chaincfg.IsBech32SegwitPrefix.
 */
export function looksLikeSegwit(text: string): boolean {
  const separator = text.lastIndexOf("1");
  return separator > 1 && prefixes.includes(text.slice(0, separator).toLowerCase());
}

/**
 * Decodes a segwit address. Throws an `LndError` if it is invalid. Mirrors: btcutil DecodeAddress,
 * decodeSegWitAddress, bech32.DecodeGeneric.
 */
export function readSegwitAddress(text: string): SegwitAddress {
  const { prefix, words, kind } = readBech32(text);
  const [version, ...rest] = words;
  if (version === undefined) throw addressError("no witness version");
  if (version > 16) throw addressError(`invalid witness version: ${version}`);
  const program = toBytes(rest);
  const { length } = program;
  if (length < 2 || length > 40) throw addressError("invalid data length");
  if (version === 0 && length !== 20 && length !== 32) {
    throw addressError(`invalid data length for witness version 0: ${length}`);
  }
  const expectedKind = version === 0 ? "bech32" : "bech32m";
  if (version <= 1 && kind !== expectedKind) {
    throw addressError(
      `invalid checksum expected ${expectedKind} encoding for address with witness version ${version}`,
    );
  }
  if (version > 1) throw addressError(`unsupported witness version: 0x${version.toString(16)}`);
  if (length !== 20 && length !== 32) {
    throw addressError(`unsupported witness program length: ${length}`);
  }
  // btcutil treats any 20-byte program as P2WPKH.
  return { version: length === 20 ? 0 : version, program, prefix };
}

function readBech32(text: string) {
  if (text.length < minLength || text.length > maxLength) {
    throw addressError(`invalid bech32 string length ${text.length}`);
  }
  const invalidChar = /[^\x21-\x7e]/.exec(text);
  if (invalidChar !== null) throw addressError(`invalid character in string: '${invalidChar[0]}'`);
  const lower = text.toLowerCase();
  if (text !== lower && text !== text.toUpperCase()) {
    throw addressError("string not all lowercase or all uppercase");
  }
  const separator = lower.lastIndexOf("1");
  if (separator + 1 + checksumLength > lower.length)
    throw addressError(`invalid separator index ${separator}`);
  const prefix = lower.slice(0, separator);
  const values = toValues(lower.slice(separator + 1));
  const invalidIndex = values.indexOf(-1);
  if (invalidIndex >= 0) {
    throw addressError(
      `invalid character not part of charset: ${lower.charCodeAt(separator + 1 + invalidIndex)}`,
    );
  }
  const words = values.slice(0, -checksumLength);
  const actualChecksum = lower.slice(-checksumLength);
  const [bech32Checksum, bech32mChecksum] = [
    checksumText(prefix, words, "bech32"),
    checksumText(prefix, words, "bech32m"),
  ];
  if (actualChecksum === bech32Checksum) return { prefix, words, kind: "bech32" } as const;
  if (actualChecksum === bech32mChecksum) return { prefix, words, kind: "bech32m" } as const;
  // btcutil's message prints both checksums after `bech32m=`. This reproduces that bug.
  throw addressError(
    `invalid checksum (expected (bech32=${bech32Checksum}, bech32m=${bech32Checksum}${bech32mChecksum}), got ${actualChecksum})`,
  );
}

function addressError(reason: string): LndError {
  return new LndError("refusedValue", reason);
}
