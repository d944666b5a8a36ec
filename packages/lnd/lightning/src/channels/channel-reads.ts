import {
  isRemoteBackend,
  type KeyValueStore,
  type LndConfig,
  type PlannedTransaction,
  planReads,
  runTransactions,
} from "@leaderlab/lnd-node";

/**
 * The reads that lnd makes for data that a simulated node takes from the ledger. They make a call
 * wait for the database, and fail with it. Each rejects with a `DatabaseError`.
 */
export interface ChannelReads {
  /** Reads the open channels. */
  fetchChannels(): Promise<void>;
  /** Looks up the keys that decrypt and encrypt the backup file. */
  fetchBackupKeys(): Promise<void>;
}

const channels: PlannedTransaction = {
  database: "channeldb",
  bucket: "open-chan-bucket",
  reads: 3,
  missingBucketError: "no active channels exist",
};
const backupKeys = planReads("walletdb", "waddrmgr", 5, 5);

/** Creates the reads. They skip a local database, which is always there, and a lab's setup. */
export function createChannelReads(
  store: KeyValueStore,
  db: LndConfig["db"],
  isSettingUp?: () => boolean,
): ChannelReads {
  const run = async (plan: readonly PlannedTransaction[]) => {
    if (isRemoteBackend(db.backend) && !isSettingUp?.()) await runTransactions(store, plan);
  };
  return { fetchChannels: () => run([channels]), fetchBackupKeys: () => run(backupKeys) };
}
