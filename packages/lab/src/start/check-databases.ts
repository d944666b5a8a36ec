import type { Clock } from "@leaderlab/clock";
import { listPostgresDatabases } from "@leaderlab/lnd-sim";
import { OptionError } from "../messages/lab-error.ts";
import type { DatabaseSettings } from "../options/database-options.ts";

/** Rejects with an OptionError if the nodes of a cluster would not share one database. */
export async function checkDatabases(
  { postgres, nodeDsns }: Pick<DatabaseSettings, "postgres" | "nodeDsns">,
  clock: Clock,
): Promise<void> {
  if (postgres?.hasElection === false) return;
  const names = await listPostgresDatabases(nodeDsns, clock);
  if (names.length <= 1) return;
  const list = names.map((name) => JSON.stringify(name)).join(", ");
  throw new OptionError(
    (spell) =>
      `the DSNs of ${spell("postgres")} name different databases (${list}), so a failover would create a second wallet. Name the same database in each.`,
  );
}
