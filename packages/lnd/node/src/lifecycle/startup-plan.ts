import { type PlannedTransaction, planReads } from "../db/transaction-plan.ts";

/** A part of lnd's startup that consists of database work. */
export interface StartupStep {
  /** The transactions on etcd or Postgres, apart from those that the simulated node needs itself. */
  readonly transactions: readonly PlannedTransaction[];
  /** How long the step takes on a local or nearby database, in milliseconds. */
  readonly localMs: number;
  /** What lnd's main function puts before the error if the step fails. */
  readonly errorPrefix: string;
  /**
   * Whether a failed read from etcd crashes lnd. The wallet takes it for a missing account, makes
   * one more read in order to create that account, and panics.
   */
  readonly panicsOnFailedRead?: true;
}

const channels = (bucket: string, ...reads: number[]) => planReads("channeldb", bucket, ...reads);
const wallet = (...reads: number[]) => planReads("walletdb", "waddrmgr", ...reads);

const walletConfigPrefix = "error creating wallet config";
const chainControlPrefix = "error loading chain control: unable to create wallet controller";

/**
 * lnd's transactions between its election and SERVER_ACTIVE, in the order of the steps. They were
 * counted between etcd and lnd 0.21.99, which had no channels; see `lndCosts` for the totals. Work
 * that lnd does in the background is left out, because the start does not wait for it.
 */
export const startupSteps = {
  openDatabases: {
    transactions: [
      ...channels("metadata", 14, 2, 2),
      ...channels("invoices", 2),
      ...channels("graph-node", 11),
      ...channels("payments-root-bucket", 2),
    ],
    localMs: 25,
    errorPrefix: "unable to open databases",
  },
  /** The last step before UNLOCKED. */
  loadWallet: {
    transactions: [
      ...wallet(26),
      ...planReads("macaroondb", "macrootkeys", 1, 2),
      ...channels("spend-hints", 2),
    ],
    localMs: 0,
    errorPrefix: walletConfigPrefix,
  },
  /** Only for a wallet that was just created. */
  createAccounts: {
    transactions: wallet(48, 14, 260),
    localMs: 0,
    errorPrefix: chainControlPrefix,
  },
  /** The wallet looks up the account of each of its 256 key families. */
  startWallet: {
    transactions: wallet(1, 259, 7, 1),
    localMs: 0,
    errorPrefix: chainControlPrefix,
    panicsOnFailedRead: true,
  },
  /** The last step before RPC_ACTIVE. */
  createServer: {
    transactions: [
      ...channels("base-bucket", 6),
      ...channels("circuit-adds", 2, 2, 4),
      ...channels("open-chan-bucket", 3),
      ...channels("graph-node", 3),
      {
        database: "channeldb",
        bucket: "graph-node",
        reads: 3,
        writes: "source",
        errorPrefix: "can't set self node",
      },
      ...channels("missioncontrol-results", 1, 3, 3, 3),
      ...channels("open-chan-bucket", 3, 2, 3),
      ...channels("waitingproofs", 1, 6),
      ...channels("sweeper-tx-hashes", 1, 3),
      ...channels("graph-node", 3),
    ],
    localMs: 150,
    errorPrefix: "unable to create server",
  },
  /** The last step before SERVER_ACTIVE. */
  startServer: {
    transactions: [
      ...channels("open-chan-bucket", 3, 2, 1, 1, 1, 2, 3, 3, 1, 3, 2),
      ...channels("graph-node", 8, 11),
      ...channels("payments-root-bucket", 2, 2, 2),
      ...channels("invoices", 4),
      ...channels("open-chan-bucket", 3, 3),
      ...wallet(7, 5),
      ...channels("nib", 2, 6),
    ],
    localMs: 50,
    errorPrefix: "unable to start server",
  },
} as const satisfies Record<string, StartupStep>;
