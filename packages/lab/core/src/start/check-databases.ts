import type { Clock } from "@leaderlab/clock";
import { listPostgresDatabases } from "@leaderlab/lnd-node";
import { OptionError } from "../messages/lab-error.ts";
import type { DatabaseSettings } from "../options/database-options.ts";

/** Rejects with an OptionError if a DSN is malformed, or a cluster would not share one database. */
export async function checkDatabases(
  { postgres, nodeDsns }: Pick<DatabaseSettings, "postgres" | "nodeDsns">,
  clock: Clock,
): Promise<void> {
  const dsns = nodeDsns.length > 0 ? nodeDsns : [postgres?.dsn ?? []].flat();
  const names = await listPostgresDatabases(dsns, clock).catch((cause: Error) => {
    throw new OptionError((spell) => `${spell("postgres")}: ${cause.message}`, { cause });
  });
  if (names.length <= 1 || postgres?.hasElection === false) return;
  const list = names.map((name) => JSON.stringify(name)).join(", ");
  throw new OptionError(
    (spell) =>
      `the DSNs of ${spell("postgres")} name different databases (${list}), so a failover would create a second wallet. Name the same database in each.`,
  );
}
