import type { Random } from "@leaderlab/clock";
import aez from "aez";
import { scryptKey } from "#crypto";
import type { DeriveKey } from "../crypto/derive-key.ts";
import { LndError } from "../errors/index.ts";
import { crc32c } from "../seed/crc32c.ts";
import { fromWords, toWords } from "../seed/mnemonic.ts";

/** A seed, including its words. */
export interface GeneratedSeed {
  /** 24 English words. */
  readonly words: string[];
  /** The 33 bytes behind the words. */
  readonly encipheredSeed: Buffer;
}

/** The content of a seed. */
export interface DecipheredSeed {
  /** 16 bytes, from which every key of the wallet is derived. */
  readonly entropy: Buffer;
  /** The day the seed was created, in milliseconds since 1970: chain scans can start there. */
  readonly birthdayUnixMs: number;
  /** The derivation scheme: 0 before taproot, 1 since. */
  readonly version: number;
}

export interface GenerateSeedOptions {
  /** 16 bytes; random by default. */
  readonly entropy?: Buffer;
  /** Default: lnd's well-known passphrase. */
  readonly passphrase?: Buffer;
  readonly random: Pick<Random, "nextBytes">;
  /** Milliseconds since 1970; the seed stores the day. */
  readonly birthdayUnixMs: number;
  /** lnd creates seeds of version 1. */
  readonly version?: number;
  /** Default: scrypt, which is required for seeds that real programs must read. */
  readonly deriveKey?: DeriveKey;
}

const entropyBytes = 16;
const saltBytes = 5;
const tagBytes = 4;
const cipherVersion = 0;
const currentVersion = 1;
const genesisUnixMs = 1_231_006_505_000;
const dayMs = 86_400_000;
const defaultPassphrase = Buffer.from("aezeed");
/** Fixed by the cipher's version; 32 MiB of memory and about 70 ms. */
const scryptCost = { N: 32_768, r: 8, p: 1, bytes: 32 } as const;
/** Where the parts of the 33 bytes begin. */
const [saltAt, checksumAt, totalBytes] = [24, 29, 33];

/**
 * Creates a seed. Its 33 bytes are
 *
 *     version 1 · ciphertext 23 · salt 5 · checksum 4
 *
 * where the ciphertext is AEZ, with a key that scrypt derives from passphrase and salt, of `version 1 · day 2 · entropy
 * 16`, and the day counts from the genesis block. Mirrors: lnd aezeed.
 */
export async function generateSeed(options: GenerateSeedOptions): Promise<GeneratedSeed> {
  const entropy = options.entropy ?? Buffer.from(options.random.nextBytes(entropyBytes));
  if (entropy.length !== entropyBytes) throw new LndError("wrongEntropyLength", entropy.length);
  const salt = Buffer.from(options.random.nextBytes(saltBytes));
  const days = Math.trunc((options.birthdayUnixMs - genesisUnixMs) / dayMs);
  const clear = Buffer.alloc(3 + entropyBytes);
  clear.writeUInt8(options.version ?? currentVersion, 0);
  clear.writeUInt16BE(days & 0xffff, 1);
  clear.set(entropy, 3);

  const head = Buffer.from([cipherVersion]);
  const key = await deriveSeedKey(options.passphrase, salt, options.deriveKey);
  const ciphertext = aez.encrypt(key, null, [Buffer.concat([head, salt])], tagBytes, clear);
  const bytes = Buffer.alloc(totalBytes);
  Buffer.concat([head, ciphertext, salt]).copy(bytes);
  bytes.writeUInt32BE(crc32c(bytes.subarray(0, checksumAt)), checksumAt);
  return { words: [...toWords(bytes)], encipheredSeed: bytes };
}

/**
 * Decodes 24 words. Throws LndError for an unknown word, an unknown version, a wrong checksum and a wrong passphrase,
 * checked in this order.
 */
export async function decipherSeed(
  words: readonly string[],
  passphrase?: Buffer,
  deriveKey?: DeriveKey,
): Promise<DecipheredSeed> {
  const bytes = fromWords(words);
  if (bytes[0] !== cipherVersion) throw new LndError("wrongSeedVersion");
  if (bytes.readUInt32BE(checksumAt) !== crc32c(bytes.subarray(0, checksumAt))) {
    throw new LndError("wrongSeedChecksum");
  }
  const salt = bytes.subarray(saltAt, checksumAt);
  const key = await deriveSeedKey(passphrase, salt, deriveKey);
  const additional = Buffer.concat([bytes.subarray(0, 1), salt]);
  const clear = aez.decrypt(key, null, [additional], tagBytes, bytes.subarray(1, saltAt));
  if (clear === null) throw new LndError("wrongSeedPassphrase");
  return {
    entropy: Buffer.from(clear.subarray(3)),
    birthdayUnixMs: genesisUnixMs + clear.readUInt16BE(1) * dayMs,
    version: clear.readUInt8(0),
  };
}

/** The last key: whoever asks for a seed usually creates the wallet from it at once. */
let last:
  | { readonly name: string; readonly by: DeriveKey; readonly key: Promise<Buffer> }
  | undefined;

function deriveSeedKey(
  passphrase: Buffer | undefined,
  salt: Buffer,
  deriveKey = scryptKey,
): Promise<Buffer> {
  const secret =
    passphrase === undefined || passphrase.length === 0 ? defaultPassphrase : passphrase;
  const name = `${salt.toString("hex")} ${secret.toString("hex")}`;
  if (last?.name !== name || last.by !== deriveKey) {
    last = { name, by: deriveKey, key: deriveKey(secret, salt, scryptCost) };
  }
  return last.key;
}
