import { sha256 } from "@noble/hashes/sha2.js";
import { base58, bech32, bech32m, createBase58check } from "@scure/base";
import { bytesToHex, hexToBytes } from "./bytes.ts";
import { classifyScript, readWitnessProgram } from "./script-types.ts";

/** Why an address is invalid, in Bitcoin Core's words. */
export interface AddressProblem {
  readonly error: string;
  /** The positions of the characters that are probably wrong. */
  readonly locations: readonly number[];
}

const prefix = "bcrt";
const [keyHashVersion, scriptHashVersion] = ["6f", "c4"];
const base58check = createBase58check(sha256);
const alphabet = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
const maxLength = 90;
/** Longer texts are not decoded, and their errors are not located. */
const maxExaminedLength = 1000;

const problem = (error: string, locations: readonly number[] = []) => ({ error, locations });

/** Returns the hex-encoded script of a regtest address. Mirrors: Bitcoin Core DecodeDestination. */
export function decodeAddress(address: string): string | AddressProblem {
  const text = address.slice(0, maxExaminedLength);
  return text.toLowerCase().startsWith(prefix) ? decodeSegwit(text) : decodeBase58(text);
}

/** Returns the hex-encoded script of a regtest address, or undefined if the address is invalid. */
export function addressToScript(address: string): string | undefined {
  const decoded = decodeAddress(address);
  return typeof decoded === "string" ? decoded : undefined;
}

/** Returns the regtest address of a hex-encoded script, or undefined if it has none. */
export function scriptToAddress(script: string): string | undefined {
  const type = classifyScript(script);
  if (type === "pubkeyhash")
    return base58check.encode(hexToBytes(keyHashVersion + script.slice(6, -4)));
  if (type === "scripthash")
    return base58check.encode(hexToBytes(scriptHashVersion + script.slice(4, -2)));
  const witness = readWitnessProgram(script);
  if (witness === undefined || type === "nonstandard") return undefined;
  const words = [witness.version, ...bech32.toWords(hexToBytes(witness.program))];
  return (witness.version === 0 ? bech32 : bech32m).encode(prefix, words);
}

function decodeBase58(text: string): string | AddressProblem {
  const read = (codec: typeof base58, maxBytes: number) => {
    try {
      const bytes = codec.decode(text.trim());
      return bytes.length <= maxBytes ? bytesToHex(bytes) : undefined;
    } catch {
      return undefined;
    }
  };
  const payload = read(base58check, 21);
  if (payload === undefined) {
    return read(base58, 100) === undefined
      ? problem("Invalid or unsupported Segwit (Bech32) or Base58 encoding.")
      : problem("Invalid checksum or length of Base58 address (P2PKH or P2SH)");
  }
  const [version, hash] = [payload.slice(0, 2), payload.slice(2)];
  if (version !== keyHashVersion && version !== scriptHashVersion)
    return problem("Invalid or unsupported Base58-encoded address.");
  if (hash.length !== 40) return problem("Invalid length for Base58 address (P2PKH or P2SH)");
  return version === keyHashVersion ? `76a914${hash}88ac` : `a914${hash}87`;
}

function decodeSegwit(text: string): string | AddressProblem {
  const original = bech32.decodeUnsafe(text, maxLength);
  const decoded = original || bech32m.decodeUnsafe(text, maxLength);
  if (!decoded) return locateError(text);
  const [version, ...words] = decoded.words;
  if (version === undefined) return problem("Empty Bech32 data section");
  if (decoded.prefix !== prefix) {
    return problem(
      `Invalid or unsupported prefix for Segwit (Bech32) address (expected ${prefix}, got ${decoded.prefix}).`,
    );
  }
  if (version === 0 && !original)
    return problem("Version 0 witness address must use Bech32 checksum");
  if (version > 0 && original)
    return problem("Version 1+ witness address must use Bech32m checksum");
  const program = bech32.fromWordsUnsafe(words);
  if (!program) return problem("Invalid padding in Bech32 data section");
  const { length } = program;
  const size = `${length} ${length === 1 ? "byte" : "bytes"}`;
  if (version === 0 && length !== 20 && length !== 32)
    return problem(`Invalid Bech32 v0 address program size (${size}), per BIP141`);
  if (version > 16) return problem("Invalid Bech32 address witness version");
  if (length < 2 || length > 40) return problem(`Invalid Bech32 address program size (${size})`);
  return bytesToHex(Uint8Array.of(version && 0x50 + version, length, ...program));
}

/** Mirrors: Bitcoin Core bech32::LocateErrors. Deviates: it locates one wrong character, not two. */
function locateError(original: string): AddressProblem {
  const findAll = (test: (character: string, index: number) => boolean) =>
    original.split("").flatMap((character, index) => (test(character, index) ? [index] : []));
  if (original.length > maxLength) {
    const excess = findAll((_character, index) => index >= maxLength);
    return problem("Bech32 string too long", excess);
  }
  const invalid = original.startsWith("b") ? /[^!-~]|[A-Z]/ : /[^!-~]|[a-z]/;
  const misfits = findAll((character) => invalid.test(character));
  if (misfits.length > 0) return problem("Invalid character or mixed case", misfits);
  const text = original.toLowerCase();
  const separator = text.lastIndexOf("1");
  if (separator < 0) return problem("Missing separator");
  if (separator + 6 >= text.length) return problem("Invalid separator position", [separator]);
  const data = findAll((_character, index) => index > separator);
  const foreign = data.find((index) => !alphabet.includes(text.charAt(index)));
  if (foreign !== undefined) return problem("Invalid Base 32 character", [foreign]);
  for (const [name, codec] of Object.entries({ Bech32: bech32, Bech32m: bech32m })) {
    const wrong = data.find((index) =>
      [...alphabet].some((other) =>
        codec.decodeUnsafe(text.slice(0, index) + other + text.slice(index + 1)),
      ),
    );
    if (wrong !== undefined) return problem(`Invalid ${name} checksum`, [wrong]);
  }
  return problem("Invalid checksum");
}
