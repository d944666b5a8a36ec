import type { Random } from "@leaderlab/clock";
import { crc32c } from "@leaderlab/golang";
import aez from "aez";
import { scryptKey } from "#crypto";
import type { DeriveKey } from "../crypto/derive-key.ts";
import { LndError } from "../errors/index.ts";
import { fromWords, toWords } from "../seed/mnemonic.ts";

/** A newly generated seed. */
export interface GeneratedSeed {
  /** 24 English words. */
  readonly words: string[];
  /** The 33 bytes that the words encode. */
  readonly encipheredSeed: Buffer;
}

/** The content of a seed. */
export interface DecipheredSeed {
  /** 16 bytes, from which every key of the wallet is derived. */
  readonly entropy: Buffer;
  /** The day on which the seed was created, in Unix milliseconds. Chain rescans can start there. */
  readonly birthdayUnixMs: number;
  /** The derivation scheme: 0 before taproot, 1 since. */
  readonly version: number;
}

export interface GenerateSeedOptions {
  /** 16 bytes of entropy. Default: random. */
  readonly entropy?: Buffer;
  /** The passphrase. Default: lnd's default, "aezeed". */
  readonly passphrase?: Buffer;
  readonly random: Pick<Random, "nextBytes">;
  /** The creation time in Unix milliseconds. Only the day is stored. */
  readonly birthdayUnixMs: number;
  /** The derivation version. Default 1, as in lnd. */
  readonly version?: number;
  /** The key derivation function. Default: scrypt, which a real lnd needs to read the seed. */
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
/** The scrypt parameters of cipher version 0. They take 32 MiB of memory. */
const scryptCost = { N: 32_768, r: 8, p: 1, bytes: 32 } as const;
/** Offsets within the 33 bytes. */
const [saltOffset, checksumOffset, totalBytes] = [24, 29, 33];

/**
 * Generates an aezeed. Its 33 bytes are:
 *
 *     version (1) · ciphertext (23) · salt (5) · checksum (4)
 *
 * The plaintext is a version (1), the days since the genesis block (2) and the entropy (16). It is
 * encrypted with AEZ, under a key that scrypt derives from the passphrase and salt. Mirrors: lnd
 * aezeed.
 */
export async function generateSeed(options: GenerateSeedOptions): Promise<GeneratedSeed> {
  const entropy = options.entropy ?? Buffer.from(options.random.nextBytes(entropyBytes));
  if (entropy.length !== entropyBytes) throw new LndError("wrongEntropyLength", entropy.length);
  const salt = Buffer.from(options.random.nextBytes(saltBytes));
  const days = Math.trunc((options.birthdayUnixMs - genesisUnixMs) / dayMs);
  const plaintext = Buffer.alloc(3 + entropyBytes);
  plaintext.writeUInt8(options.version ?? currentVersion, 0);
  plaintext.writeUInt16BE(days & 0xffff, 1);
  plaintext.set(entropy, 3);

  const versionByte = Buffer.from([cipherVersion]);
  const key = await deriveSeedKey(options.passphrase, salt, options.deriveKey);
  const ciphertext = aez.encrypt(
    key,
    null,
    [Buffer.concat([versionByte, salt])],
    tagBytes,
    plaintext,
  );
  const bytes = Buffer.alloc(totalBytes);
  Buffer.concat([versionByte, ciphertext, salt]).copy(bytes);
  bytes.writeUInt32BE(crc32c(bytes.subarray(0, checksumOffset)), checksumOffset);
  return { words: [...toWords(bytes)], encipheredSeed: bytes };
}

/**
 * Decodes 24 words. Throws an `LndError` for an unknown word, an unknown version, a wrong checksum
 * or a wrong passphrase, checked in that order.
 */
export async function decipherSeed(
  words: readonly string[],
  passphrase?: Buffer,
  deriveKey?: DeriveKey,
): Promise<DecipheredSeed> {
  const bytes = fromWords(words);
  if (bytes[0] !== cipherVersion) throw new LndError("wrongSeedVersion");
  if (bytes.readUInt32BE(checksumOffset) !== crc32c(bytes.subarray(0, checksumOffset))) {
    throw new LndError("wrongSeedChecksum");
  }
  const salt = bytes.subarray(saltOffset, checksumOffset);
  const key = await deriveSeedKey(passphrase, salt, deriveKey);
  const additionalData = Buffer.concat([bytes.subarray(0, 1), salt]);
  const plaintext = aez.decrypt(
    key,
    null,
    [additionalData],
    tagBytes,
    bytes.subarray(1, saltOffset),
  );
  if (plaintext === null) throw new LndError("wrongSeedPassphrase");
  return {
    entropy: Buffer.from(plaintext.subarray(3)),
    birthdayUnixMs: genesisUnixMs + plaintext.readUInt16BE(1) * dayMs,
    version: plaintext.readUInt8(0),
  };
}

/**
 * Caches the last derived key, because GenSeed is usually followed by InitWallet with the same
 * seed.
 */
let lastDerivedKey:
  | { readonly name: string; readonly kdf: DeriveKey; readonly key: Promise<Buffer> }
  | undefined;

function deriveSeedKey(
  passphrase: Buffer | undefined,
  salt: Buffer,
  deriveKey = scryptKey,
): Promise<Buffer> {
  const secret =
    passphrase === undefined || passphrase.length === 0 ? defaultPassphrase : passphrase;
  const name = `${salt.toString("hex")} ${secret.toString("hex")}`;
  if (lastDerivedKey?.name !== name || lastDerivedKey.kdf !== deriveKey) {
    lastDerivedKey = { name, kdf: deriveKey, key: deriveKey(secret, salt, scryptCost) };
  }
  return lastDerivedKey.key;
}
