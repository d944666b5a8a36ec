import type { PostgresOptions } from "@leaderlab/cluster-core";
import { OptionError } from "../messages/lab-error.ts";
import { type LabOptions, toLndFlag } from "./lab-options.ts";

/** Where the nodes keep their data. */
export interface DatabaseSettings {
  /** Undefined unless the nodes store their state in Postgres. */
  readonly postgres: PostgresOptions | undefined;
  /** The DSN of each node, if they have different ones. */
  readonly nodeDsns: readonly string[];
  readonly hasFence: boolean;
}

/** Whether an lnd flag turns native SQL on. */
export const isNativeSqlFlag = (flag: string) => /^--db\.use-native-sql(=|$)/.test(flag);

/** Reads the options that choose the database. Throws an OptionError if they contradict each other. */
export function readDatabaseOptions(given: LabOptions, nodes: number): DatabaseSettings {
  const dsns = [given.postgres ?? []].flat();
  const [dsn] = dsns;
  // lnd has native SQL neither on bolt nor on etcd.
  const usesNativeSql = nodes > 0 && given.lndFlags?.map(toLndFlag).some(isNativeSqlFlag);
  const needsPostgres = dsn !== undefined || (usesNativeSql && given.etcd === undefined);
  const { db = needsPostgres ? "postgres" : "etcd", election: hasElection = true } = given;
  if (db === "etcd" && dsn !== undefined)
    throw new OptionError((spell) => `${spell("postgres")} requires ${spell("db", "postgres")}`);
  if (db === "etcd" && !hasElection)
    throw new OptionError(
      (spell) => `${spell("election", false)} requires ${spell("db", "postgres")}`,
    );
  if (dsns.some((text) => /[,;\s]postgres(ql)?:\/\//.test(text))) {
    throw new OptionError(
      (spell) =>
        `a value of ${spell("postgres")} has several DSNs. Pass each as a value of its own.`,
    );
  }
  if (dsns.length > 1 && dsns.length !== nodes) {
    throw new OptionError(
      (spell) =>
        `${spell("postgres")} takes one DSN, or one for each node, but there are ${dsns.length} DSNs and ${spell("nodes")} is ${nodes}`,
    );
  }
  if (given.fence) checkFence(given, nodes, dsn);
  return {
    postgres: db === "postgres" ? { hasElection, ...(dsn !== undefined && { dsn }) } : undefined,
    nodeDsns: dsns.length > 1 ? dsns : [],
    hasFence: given.fence ?? false,
  };
}

function checkFence({ db, dir }: LabOptions, nodes: number, dsn: string | undefined): void {
  if (db === "etcd")
    throw new OptionError(
      (spell) => `${spell("fence")} does not work with data in etcd. Remove ${spell("db")}.`,
    );
  if (dsn !== undefined) {
    throw new OptionError(
      (spell) =>
        `${spell("fence")} only simulates the fence. In your own Postgres, install examples/cluster/fence.sql instead, and give ${spell("postgres")} a DSN for each node.`,
    );
  }
  // A stored lab has its own number of nodes, so `mergeStoredOptions` checks that case.
  if (nodes < 2 && dir === undefined)
    throw new OptionError((spell) => `${spell("fence")} needs ${spell("nodes", 2)} or more`);
}
