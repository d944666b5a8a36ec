import * as z from "zod";
import { allRuntimes, FaultError, type FaultKind } from "../common/fault-kind.ts";

const defaultTable = "channeldb_kv";

const schema = z.strictObject({
  kind: z.literal("tableLock"),
  table: z
    .string()
    .regex(/^[a-z][a-z0-9_]{0,62}$/, { error: "may only contain a-z, 0-9 and _" })
    .exactOptional()
    .describe(`one of lnd's tables; default ${defaultTable}`),
});

/** Blocks every query of a table, as a long migration or VACUUM FULL does. */
export const tableLock: FaultKind<typeof schema> = {
  schema,
  on: "postgres",
  runtimes: allRuntimes,
  summary: "another Postgres session locks a table, so that lnd's queries wait",
  describe: ({ table = defaultTable }) => `the Postgres table ${table} is locked`,
  start({ table = defaultTable }, targets) {
    if (targets.lockTable !== undefined) return targets.lockTable(table);
    throw new FaultError("tableLock needs a scenario with `database: postgres`");
  },
};
