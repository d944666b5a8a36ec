import { createSeededRandom } from "@leaderlab/clock";
import { latestRelease } from "../config/lnd-release.ts";
import type { KeyValueStore } from "../db/key-value-store.ts";
import type { LocalStoreDeps } from "../db/open-local-store.ts";
import { openPostgresBackend } from "../db/postgres-backend.ts";
import { connectPostgres } from "../db/postgres-client.ts";

/** Opens a store on a real socket, with four connections and no timeout. */
export function openPostgres(
  dsn: string,
  deps: Pick<LocalStoreDeps, "clock" | "signal" | "log">,
): Promise<KeyValueStore> {
  const postgres = {
    dsn,
    timeoutMs: 0,
    maxConnections: 4,
    usesNativeSql: false,
    skipsMigrations: false,
    channelSampleIntervalMs: 60_000,
  };
  const random = createSeededRandom(1);
  return openPostgresBackend(
    { network: "regtest", release: latestRelease, db: { postgres } },
    { ...deps, random },
    connectPostgres,
  );
}
