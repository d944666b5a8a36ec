import { isBackupOfWallet } from "@leaderlab/lnd-lightning";
import {
  createNodeKeys,
  defaultPassword,
  isDefaultMacaroon,
  type KeyValueStore,
  readDefaultRootKey,
  thisMachine,
  unlockWallet,
} from "@leaderlab/lnd-node";

/** A wallet in a lab's database, opened to tell its files from any others. */
export interface StoredWallet {
  /** Whether its node writes this macaroon to the file `name`, such as `admin.macaroon`. */
  ownsMacaroon(name: string, content: Buffer): boolean;
  /** Whether this is its `channel.backup`, or the beginning of it. */
  ownsBackup(content: Buffer): boolean;
}

/**
 * Unlocks a regtest wallet with `password`, or with that of `--noseedbackup`. Returns undefined if
 * there is no wallet, or if neither password fits.
 */
export async function openStoredWallet(
  store: KeyValueStore,
  password: string,
): Promise<StoredWallet | undefined> {
  const wallet =
    (await unlockWallet(store, defaultPassword, thisMachine)) ??
    (await unlockWallet(store, Buffer.from(password), thisMachine));
  if (wallet === undefined) return undefined;
  const rootKey = await readDefaultRootKey(wallet.dataKey, store);
  return {
    ownsMacaroon: (name, content) =>
      rootKey !== undefined && isDefaultMacaroon(name, content, rootKey),
    ownsBackup: (content) => isBackupOfWallet(createNodeKeys(wallet.entropy, 1), content),
  };
}
