import type { Random } from "@leaderlab/clock";
import { decryptAesGcm, encryptAesGcm, isSameSecret, sha256 } from "#crypto";
import type { DeriveKey } from "../crypto/derive-key.ts";
import { type BucketPath, type BucketTx, updateBuckets } from "../db/buckets.ts";
import type { KeyValueStore } from "../db/key-value-store.ts";
import { LndError } from "../errors/index.ts";

/** The content of an open wallet. Neither of the two ever leaves the process unencrypted. */
export interface OpenWallet {
  /** 16 bytes, from which every key of the node is derived. */
  readonly entropy: Buffer;
  /** Encrypts the other data under the wallet's password, such as macaroon root keys. */
  readonly dataKey: Buffer;
}

/** What encrypting wallets needs. */
export interface WalletTools {
  readonly random: Pick<Random, "nextBytes">;
  readonly deriveKey: DeriveKey;
}

/** The data for a new wallet. */
export interface NewWallet {
  readonly password: Buffer;
  readonly entropy: Buffer;
  /** Unix seconds. */
  readonly birthday: number;
}

const main: BucketPath = ["walletdb", "waddrmgr", "main"];
const versionName = "mgrver";
const lockName = "cpriv";
const entropyName = "mhdpriv";
const birthdayName = "birthday";
const walletVersion = Buffer.from([8, 0, 0, 0]);

/** scrypt's cost: about 50 ms. lnd's is higher (about 0.7 s), that of its integration builds lower. */
const scryptCost = { N: 2 ** 14, r: 8, p: 1, bytes: 64 } as const;
/** How many of scrypt's 64 bytes verify the password; the rest encrypts. */
const proofBytes = 32;

/**
 * lnd derives its first addresses when it creates a wallet and stores them in one transaction: 1,285 compares and 766
 * writes, for which etcd's default of 128 operations is too small. The simulated wallet stores as many records, so that
 * a cluster that would fail with lnd fails here too.
 */
const addressRecords = 763;
const addressReads = 514;

/** Whether the store contains a wallet. */
export function walletExists(store: KeyValueStore): Promise<boolean> {
  return updateBuckets(store, async (tx) => (await tx.get(main, versionName)) !== undefined);
}

/**
 * Creates the wallet and opens it. Rejects with "wallet already exists", also when another node on the same database
 * was faster.
 */
export async function createWallet(
  store: KeyValueStore,
  wallet: NewWallet,
  tools: WalletTools,
): Promise<OpenWallet> {
  const { random } = tools;
  const dataKey = Buffer.from(random.nextBytes(32));
  const lock = await lockUp(wallet.password, dataKey, tools);
  const birthday = Buffer.alloc(8);
  birthday.writeBigUInt64BE(BigInt(wallet.birthday));
  await updateBuckets(store, async (tx) => {
    if ((await tx.get(main, versionName)) !== undefined) throw new LndError("walletExists");
    await tx.put(main, lockName, lock);
    await tx.put(main, entropyName, encrypt(dataKey, wallet.entropy, random));
    await tx.put(main, birthdayName, birthday);
  });
  await updateBuckets(store, async (tx) => {
    const isMine = (await tx.get(main, lockName))?.equals(lock) === true;
    if (!isMine) throw new LndError("walletExists");
    await putAddresses(tx, wallet.entropy);
    await tx.put(main, versionName, walletVersion);
  });
  return { entropy: wallet.entropy, dataKey };
}

/** Opens the wallet; undefined when the password is wrong. */
export async function openWallet(
  store: KeyValueStore,
  password: Buffer,
  tools: Pick<WalletTools, "deriveKey">,
): Promise<OpenWallet | undefined> {
  const [lock, entropy] = await updateBuckets(store, async (tx) => [
    await tx.get(main, lockName),
    await tx.get(main, entropyName),
  ]);
  if (lock === undefined || entropy === undefined) return undefined;
  const dataKey = await unlock(password, lock, tools);
  return dataKey && { dataKey, entropy: decrypt(dataKey, entropy) };
}

/** Encrypts an open wallet with another password. */
export async function changeWalletPassword(
  store: KeyValueStore,
  wallet: OpenWallet,
  password: Buffer,
  tools: WalletTools,
): Promise<void> {
  const lock = await lockUp(password, wallet.dataKey, tools);
  await updateBuckets(store, (tx) => tx.put(main, lockName, lock));
}

/** AES-256-GCM: 12 bytes of nonce, the ciphertext, 16 bytes of tag. */
export function encrypt(key: Buffer, clear: Buffer, random: Pick<Random, "nextBytes">): Buffer {
  const nonce = Buffer.from(random.nextBytes(12));
  return Buffer.concat([nonce, encryptAesGcm(key, nonce, clear)]);
}

/** The reverse of `encrypt`; throws if the key does not match. */
export function decrypt(key: Buffer, sealed: Buffer): Buffer {
  return decryptAesGcm(key, sealed.subarray(0, 12), sealed.subarray(12));
}

/** Salt, a hash that verifies the password, and the data key encrypted with it. */
async function lockUp(password: Buffer, dataKey: Buffer, tools: WalletTools): Promise<Buffer> {
  const { random, deriveKey } = tools;
  const salt = Buffer.from(random.nextBytes(32));
  const derived = await deriveKey(password, salt, scryptCost);
  const sealed = encrypt(derived.subarray(proofBytes), dataKey, random);
  return Buffer.concat([salt, proofOf(derived), sealed]);
}

async function unlock(
  password: Buffer,
  lock: Buffer,
  { deriveKey }: Pick<WalletTools, "deriveKey">,
): Promise<Buffer | undefined> {
  const [salt, proof, sealed] = [lock.subarray(0, 32), lock.subarray(32, 64), lock.subarray(64)];
  const derived = await deriveKey(password, salt, scryptCost);
  if (!isSameSecret(proofOf(derived), proof)) return undefined;
  return decrypt(derived.subarray(proofBytes), sealed);
}

function proofOf(derived: Buffer): Buffer {
  return sha256(derived.subarray(0, proofBytes));
}

async function putAddresses(tx: BucketTx, entropy: Buffer): Promise<void> {
  const path: BucketPath = ["walletdb", "waddrmgr", "scope", "addr"];
  const names = Array.from({ length: addressRecords }, (_value, index) =>
    sha256(entropy, `address ${index}`).toString("latin1"),
  );
  await tx.readAll(path, names.slice(0, addressReads));
  for (const [index, name] of names.entries()) {
    await tx.put(path, name, Buffer.from(JSON.stringify({ index })));
  }
}
