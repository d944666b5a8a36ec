import type { Clock } from "@leaderlab/clock";
import { type BucketPath, type KeyValueStore, type Log, viewBuckets } from "@leaderlab/lnd-node";
import { type Endpoint, mapMessages } from "@leaderlab/rpc";

const channels: BucketPath = ["channeldb", "open-chan-bucket"];
const graph: BucketPath = ["channeldb", "graph-node"];
const coins: BucketPath = ["walletdb", "wtxmgr"];

/**
 * The databases that lnd reads for calls that a simulated node answers from memory, in order. Most are
 * from the statement log of a real lnd's Postgres. GetInfo's own handler reads on every backend.
 */
const readsByMethod: Readonly<Record<string, readonly BucketPath[]>> = {
  "/lnrpc.Lightning/ListChannels": [channels],
  "/lnrpc.Lightning/PendingChannels": [channels],
  "/lnrpc.Lightning/ClosedChannels": [channels],
  "/lnrpc.Lightning/ChannelBalance": [channels],
  "/lnrpc.Lightning/ExportAllChannelBackups": [channels, coins],
  "/lnrpc.Lightning/WalletBalance": [coins, channels],
  "/lnrpc.Lightning/GetTransactions": [coins],
  "/lnrpc.Lightning/CloseChannel": [channels],
  "/lnrpc.Lightning/SendCoins": [coins],
  "/lnrpc.Lightning/AbandonChannel": [channels],
  "/lnrpc.Lightning/UpdateChannelPolicy": [graph],
  "/lnrpc.Lightning/FeeReport": [graph],
  "/lnrpc.Lightning/DescribeGraph": [graph],
  "/lnrpc.Lightning/GetNetworkInfo": [graph],
};

/**
 * Makes an endpoint read the tables that lnd's handler reads. On Postgres, that decides whether a
 * locked table blocks the call, and a failed read shuts the node down.
 */
export function withPostgresReads(endpoint: Endpoint, getStore: () => KeyValueStore): Endpoint {
  const paths = readsByMethod[endpoint.method.path];
  if (paths === undefined) return endpoint;
  return mapMessages(endpoint, async () => {
    for (const path of paths) await readBucket(getStore(), path);
    return {};
  });
}

/** The dependencies of `sampleChannels`. */
export interface SampleChannelsDeps {
  readonly store: KeyValueStore;
  readonly clock: Pick<Clock, "sleep">;
  readonly log: Log;
  readonly signal: AbortSignal;
}

/**
 * Reads the node's channels at each interval until the signal aborts. Through this read, a locked
 * table can shut down a node that has no clients. Never rejects.
 *
 * Mirrors: lnd netann.ChanStatusManager.
 */
export async function sampleChannels(
  intervalMs: number,
  { store, clock, log, signal }: SampleChannelsDeps,
): Promise<void> {
  while (intervalMs > 0 && !signal.aborted) {
    try {
      await clock.sleep(intervalMs, signal);
      await readBucket(store, channels);
    } catch (error) {
      if (signal.aborted) return;
      log("ERR", "NANN", `Unable to load active channels: ${(error as Error).message}`);
    }
  }
}

function readBucket(store: KeyValueStore, path: BucketPath): Promise<unknown> {
  return viewBuckets(store, (view) => view.scan(path, { from: "", to: "\xff", limit: 1 }));
}
