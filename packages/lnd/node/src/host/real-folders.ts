import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { networks } from "../config/network.ts";

/**
 * Returns a path that shows that a real lnd uses `DATADIR/chain/bitcoin/NETWORK`. lnd creates its
 * graph folder at every start and on every backend, and a simulated node creates none of these.
 */
export function findRealNetwork(networkDir: string): string | undefined {
  return [
    join(networkDir, "..", "..", "..", "graph", basename(networkDir)),
    join(networkDir, "macaroons.db"),
    join(networkDir, "chan-backup-archives"),
  ].find((path) => existsSync(path));
}

/** Returns a path that shows that a real lnd uses a data folder, on any network. */
export function findRealData(dataDir: string): string | undefined {
  return networks
    .map((network) => findRealNetwork(join(dataDir, "chain", "bitcoin", network)))
    .find((path) => path !== undefined);
}
