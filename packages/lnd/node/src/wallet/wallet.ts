import type { Random } from "@leaderlab/clock";
import { decryptAesGcm, encryptAesGcm, isSameSecret, sha256 } from "#crypto";
import type { DeriveKey } from "../crypto/derive-key.ts";
import { type BucketPath, type BucketTx, updateBuckets, viewBuckets } from "../db/buckets.ts";
import { DatabaseError, type KeyValueStore } from "../db/key-value-store.ts";
import { LndError } from "../errors/index.ts";

/** The secrets of an unlocked wallet. Neither is ever stored unencrypted. */
export interface WalletSecrets {
  /** 16 bytes, from which every key of the node is derived. */
  readonly entropy: Buffer;
  /**
   * The key that encrypts other secrets, such as macaroon root keys. It is itself encrypted with
   * the password.
   */
  readonly dataKey: Buffer;
}

/** How a node treats the key by which lnd before 0.22 finds a wallet in Postgres or etcd. */
export interface ReadyKeyRules {
  /** Whether a wallet that it creates lacks the key. */
  readonly isOmitted: boolean;
  /** Whether it overlooks a wallet that lacks the key. */
  isRequired(): boolean;
}

/** What a node finds in its database. A `hidden` wallet exists, but lacks the key that the node looks for. */
export type WalletPresence = "missing" | "hidden" | "present";

/** The dependencies for encrypting a wallet. */
export interface WalletCryptoDeps {
  readonly random: Pick<Random, "nextBytes">;
  readonly deriveKey: DeriveKey;
  /**
   * Whether a new wallet stores one address instead of hundreds, which takes the same number of
   * round trips. Default: false.
   */
  readonly storesOneAddress?: boolean | undefined;
  /**
   * Whether the password is a lab's, which everyone knows. Such wallets share a salt, so that a
   * process which starts many labs runs scrypt only once.
   */
  readonly isPasswordPublic?: (() => boolean) | undefined;
  /** Default: the key is written, and not required. */
  readonly readyKey?: ReadyKeyRules | undefined;
}

/** The data for a new wallet. */
export interface NewWallet {
  readonly password: Buffer;
  readonly entropy: Buffer;
  /** The creation time in Unix seconds. */
  readonly birthday: number;
}

const mainBucket: BucketPath = ["walletdb", "waddrmgr", "main"];
const versionName = "mgrver";
const wrappedKeyName = "cpriv";
const entropyName = "mhdpriv";
const birthdayName = "birthday";
const corruptWallet =
  "corrupt wallet data in the database: a stored key cannot be decrypted. " +
  "Restore the database, and check that no other program writes to its keys";
const walletVersion = Buffer.from([8, 0, 0, 0]);
/** A wallet without the ready key says so after its version, which saves a round trip. */
const versionWithoutReadyKey = Buffer.from([...walletVersion, 1]);

/**
 * The scrypt parameters. The cost is lower than in lnd's release builds, and higher than in its
 * test builds.
 */
const scryptCost = { N: 2 ** 14, r: 8, p: 1, bytes: 64 } as const;
/** How many of scrypt's 64 bytes verify the password. The rest is the encryption key. */
const verifierBytes = 32;

/**
 * When lnd creates a wallet, it stores its first addresses in one transaction with 1,285 compares
 * and 766 writes. That exceeds etcd's default limit of 128 operations. The simulated wallet makes a
 * transaction of the same size, so that a cluster that would fail with lnd fails here too.
 */
const addressRecords = 763;
const addressReads = 514;

/** Looks for a wallet in the store. */
export async function findWallet(
  store: KeyValueStore,
  readyKey?: ReadyKeyRules,
): Promise<WalletPresence> {
  const version = await updateBuckets(store, (tx) => tx.get(mainBucket, versionName));
  if (version === undefined) return "missing";
  return version.equals(versionWithoutReadyKey) && readyKey?.isRequired() ? "hidden" : "present";
}

/**
 * Creates and unlocks a wallet. Rejects with "wallet already exists" if there is one, including
 * when another node on the same database wins the race.
 */
export async function createWallet(
  store: KeyValueStore,
  wallet: NewWallet,
  deps: WalletCryptoDeps,
): Promise<WalletSecrets> {
  const { random } = deps;
  const dataKey = Buffer.from(random.nextBytes(32));
  const wrappedKey = await wrapDataKey(wallet.password, dataKey, deps);
  const birthday = Buffer.alloc(8);
  birthday.writeBigUInt64BE(BigInt(wallet.birthday));
  await updateBuckets(store, async (tx) => {
    if ((await tx.get(mainBucket, versionName)) !== undefined) throw new LndError("walletExists");
    await tx.put(mainBucket, wrappedKeyName, wrappedKey);
    await tx.put(mainBucket, entropyName, encrypt(dataKey, wallet.entropy, random));
    await tx.put(mainBucket, birthdayName, birthday);
  });
  await updateBuckets(store, async (tx) => {
    const wonRace = (await tx.get(mainBucket, wrappedKeyName))?.equals(wrappedKey) === true;
    if (!wonRace) throw new LndError("walletExists");
    await putAddresses(tx, wallet.entropy, deps.storesOneAddress ? 1 : addressRecords);
    await tx.put(
      mainBucket,
      versionName,
      deps.readyKey?.isOmitted ? versionWithoutReadyKey : walletVersion,
    );
  });
  return { entropy: wallet.entropy, dataKey };
}

/** Unlocks the wallet, or returns undefined if the password is wrong. */
export async function unlockWallet(
  store: KeyValueStore,
  password: Buffer,
  deps: Pick<WalletCryptoDeps, "deriveKey">,
): Promise<WalletSecrets | undefined> {
  const [wrappedKey, entropy] = await updateBuckets(store, async (tx) => [
    await tx.get(mainBucket, wrappedKeyName),
    await tx.get(mainBucket, entropyName),
  ]);
  if (wrappedKey === undefined || entropy === undefined) return undefined;
  const dataKey = await unwrapDataKey(password, wrappedKey, deps);
  return dataKey && { dataKey, entropy: decrypt(dataKey, entropy) };
}

/** Re-encrypts an unlocked wallet with a new password. */
export async function changeWalletPassword(
  store: KeyValueStore,
  wallet: WalletSecrets,
  password: Buffer,
  deps: WalletCryptoDeps,
): Promise<void> {
  const wrappedKey = await wrapDataKey(password, wallet.dataKey, deps);
  await updateBuckets(store, (tx) => tx.put(mainBucket, wrappedKeyName, wrappedKey));
}

/** Encrypts with AES-256-GCM. Returns a 12-byte nonce, the ciphertext and a 16-byte tag. */
export function encrypt(key: Buffer, plaintext: Buffer, random: Pick<Random, "nextBytes">): Buffer {
  const nonce = Buffer.from(random.nextBytes(12));
  return Buffer.concat([nonce, encryptAesGcm(key, nonce, plaintext)]);
}

/** Reverses `encrypt`. Throws a `DatabaseError` if the value is corrupt. */
export function decrypt(key: Buffer, ciphertext: Buffer): Buffer {
  try {
    return decryptAesGcm(key, ciphertext.subarray(0, 12), ciphertext.subarray(12));
  } catch (error) {
    throw new DatabaseError(corruptWallet, { cause: error });
  }
}

/** Wraps the data key. Returns the salt, a password verifier and the encrypted key. */
async function wrapDataKey(
  password: Buffer,
  dataKey: Buffer,
  deps: WalletCryptoDeps,
): Promise<Buffer> {
  const { random, deriveKey } = deps;
  const salt = deps.isPasswordPublic?.() ? Buffer.alloc(32) : Buffer.from(random.nextBytes(32));
  const derivedKey = await deriveKey(password, salt, scryptCost);
  const ciphertext = encrypt(derivedKey.subarray(verifierBytes), dataKey, random);
  return Buffer.concat([salt, computeVerifier(derivedKey), ciphertext]);
}

async function unwrapDataKey(
  password: Buffer,
  wrappedKey: Buffer,
  { deriveKey }: Pick<WalletCryptoDeps, "deriveKey">,
): Promise<Buffer | undefined> {
  const [salt, verifier, ciphertext] = [
    wrappedKey.subarray(0, 32),
    wrappedKey.subarray(32, 64),
    wrappedKey.subarray(64),
  ];
  if (ciphertext.length === 0) throw new DatabaseError(corruptWallet);
  const derivedKey = await deriveKey(password, salt, scryptCost);
  if (!isSameSecret(computeVerifier(derivedKey), verifier)) return undefined;
  return decrypt(derivedKey.subarray(verifierBytes), ciphertext);
}

function computeVerifier(derivedKey: Buffer): Buffer {
  return sha256(derivedKey.subarray(0, verifierBytes));
}

async function putAddresses(tx: BucketTx, entropy: Buffer, count: number): Promise<void> {
  const path: BucketPath = ["walletdb", "waddrmgr", "scope", "addr"];
  const names = Array.from({ length: count }, (_value, index) =>
    sha256(entropy, `address ${index}`).toString("latin1"),
  );
  await tx.readAll(path, names.slice(0, addressReads));
  for (const [index, name] of names.entries()) {
    await tx.put(path, name, Buffer.from(JSON.stringify({ index })));
  }
}

/** btcwallet moves a birthday back by two days, because the times of blocks are not exact. */
const birthdayMarginSeconds = 48 * 3600;

/** Returns the time from which the wallet scans the chain, in Unix seconds. */
export async function readWalletBirthday(store: KeyValueStore): Promise<number> {
  const stored = await viewBuckets(store, (view) => view.get(mainBucket, birthdayName));
  return Math.max(0, Number(stored?.readBigUInt64BE() ?? 0) - birthdayMarginSeconds);
}
