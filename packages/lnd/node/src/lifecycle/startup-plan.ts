import type { LndRelease } from "../config/lnd-release.ts";
import { type PlannedTransaction, planReads } from "../db/transaction-plan.ts";
import { hasChange } from "../versions/version-changes.ts";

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
 * lnd's transactions between its election and SERVER_ACTIVE, in the order of the steps, apart from
 * those of `planWalletSteps`. They were counted between etcd and lnd without channels; see `lndCosts`
 * for the totals. Work that lnd does in the background is left out, because the start does not wait for it.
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

/** The wallet's part of a start, which comes between `openDatabases` and `createServer`. */
export interface WalletSteps {
  /** The last step before UNLOCKED. */
  readonly load: StartupStep;
  readonly start: readonly StartupStep[];
}

const loadWallet = (...reads: number[]): StartupStep => ({
  transactions: [
    ...wallet(...reads),
    ...planReads("macaroondb", "macrootkeys", 1, 2),
    ...channels("spend-hints", 2),
  ],
  localMs: 0,
  errorPrefix: walletConfigPrefix,
});

const startWallet = (...reads: number[]): StartupStep => ({
  transactions: wallet(...reads),
  localMs: 0,
  errorPrefix: chainControlPrefix,
});

/**
 * Returns the wallet's steps. The longest transactions go through the accounts of its 256 key
 * families: once with a read for each before 0.22, and since then twice with four reads for each.
 */
export function planWalletSteps(release: LndRelease, isNew: boolean): WalletSteps {
  if (!hasChange(release, "walletManager")) {
    const findAccounts = { ...startWallet(1, 259, 7, 1), panicsOnFailedRead: true } as const;
    const createAccounts = isNew ? [startWallet(48, 14, 260)] : [];
    return { load: loadWallet(26), start: [...createAccounts, findAccounts] };
  }
  if (isNew) {
    const load = loadWallet(50, 26, 6, 6, 3, 38, 3, 5, 3, 7, 33, 20, 7, 7);
    return { load, start: [startWallet(10, 23, 30, 1, 19, 7, 6, 313, 11)] };
  }
  const load = loadWallet(1, 28, 7, 7, 1074, 3, 7, 5, 3, 4, 7);
  return { load, start: [startWallet(36, 25, 8, 6, 13, 7, 4, 1070, 9)] };
}
