import type { LndRelease } from "@leaderlab/proto/lnd-history";
import {
  isSince,
  methodsOf,
  notSimulated,
  simulated,
  type VersionChange,
} from "./version-change.ts";

/** The data that `db.use-native-sql` can keep out of the key-value tables. */
type SqlData = "invoices" | "graph" | "payments";

/** How a release treats its database. */
export interface DatabaseFormat {
  /** The version of the channel database. lnd refuses a database that records a higher one. */
  readonly channelDbVersion: number;
  /** Whether lnd records that version in a database that has none. It always updates a recorded one. */
  readonly addsVersion: "onCreation" | "never" | "always";
  /** How many numbered migrations native SQL has. */
  readonly sqlMigrations: number;
  readonly sqlData: readonly SqlData[];
}

/** What a release changed about the database. */
interface DatabaseChange extends VersionChange {
  readonly format?: Partial<DatabaseFormat>;
  /** What goes wrong if an earlier release serves from the database afterwards. No sentence has its period. */
  readonly afterRollback?: {
    /** What a simulated node does too. It does not do the rest. */
    readonly simulated?: string;
    readonly always?: string;
    readonly withNativeSql?: string;
  };
}

/** The format of 0.17, the oldest release that is simulated. */
const firstFormat: DatabaseFormat = {
  channelDbVersion: 31,
  addsVersion: "onCreation",
  sqlMigrations: 0,
  sqlData: [],
};

/**
 * What each release does to a database, oldest first. The facts are from `channeldb` and `sqldb` at
 * lnd's tags.
 */
export const databaseChanges = {
  migrations18: { ...notSimulated("0.18", ""), format: { sqlData: ["invoices"] } },
  migrations19: {
    ...notSimulated(
      "0.19",
      "The first start migrates mission control. Turning native SQL on migrates the invoices.",
    ),
    format: { channelDbVersion: 33, sqlMigrations: 7 },
    afterRollback: {
      always: "It finds mission control's data in a newer format",
      withNativeSql: "With native SQL, it finds a newer schema than it knows, and may not start",
    },
  },
  addIndexRenumbered: notSimulated(
    "0.19",
    "Turning native SQL on renumbers `add_index` from 1, and restarts `settle_index` at 1 for new settlements. A program that resumes from a stored index can then miss invoices.",
    { methods: methodsOf.lightning("ListInvoices", "SubscribeInvoices") },
  ),
  versionOmitted: {
    ...simulated(
      "0.19.2",
      "A new database does not record its version, so nothing keeps an older release from opening it.",
    ),
    format: { addsVersion: "never" },
  },
  migrations20: {
    ...notSimulated("0.20", "With native SQL, the first start migrates the graph."),
    format: { sqlMigrations: 10, sqlData: ["invoices", "graph"] },
    afterRollback: {
      withNativeSql: "With native SQL, it uses the graph as it was before 0.20 migrated it",
    },
  },
  migrations21: {
    ...notSimulated(
      "0.21",
      "The first start migrates waiting proofs, if the database records its version. With native SQL, it migrates the payments, and renumbers `payment_index`.",
    ),
    format: { channelDbVersion: 35, sqlMigrations: 18, sqlData: ["invoices", "graph", "payments"] },
    afterRollback: {
      always: "On Postgres and SQLite, it treats a channel that 0.21 closed as open",
      withNativeSql:
        "With native SQL, it does not know the payments that 0.21 made, and can pay a keysend twice",
    },
  },
  sqlNetwork: simulated(
    "0.21",
    "A native SQL database remembers its network, and lnd does not start on another.",
  ),
  paymentIndexRenumbered: notSimulated(
    "0.21",
    "With native SQL, the upgrade renumbers `payment_index` from 1. A program that resumes `ListPayments` from a stored index then misses new payments.",
    {
      methods: [
        ...methodsOf.lightning("ListPayments"),
        ...methodsOf.router("SendPaymentV2", "TrackPaymentV2", "TrackPayments"),
      ],
    },
  ),
  versionRestored: {
    ...simulated(
      "0.21.2",
      "The first start records the database's version if it has none. Releases before 0.21 then refuse to open it.",
    ),
    format: { addsVersion: "always" },
  },
  etcdReadFailure: notSimulated(
    "0.21.7",
    "With the data in etcd, a transaction in which a read has failed always fails. Before, it could take the key for missing, and commit. In every simulated release, it fails.",
  ),
  migrations22: {
    ...notSimulated(
      "0.22",
      "With native SQL, the first start adds tables for offers and the graph. From now on, lnd refuses native SQL tables that a newer release has migrated.",
    ),
    format: { sqlMigrations: 21 },
    afterRollback: {
      simulated:
        'If 0.22 stopped in the middle of a payment, it fails LookupInvoice and ListInvoices with "unknown invoice state"',
      always: "It cannot collect a payment whose preimage 0.22 had yet to send to the peer",
      withNativeSql:
        "With native SQL, 0.22 can later miss the nodes and channels that the older release adds to the graph",
    },
  },
  readyKeyDropped: {
    ...simulated(
      "0.22",
      "A new wallet in Postgres or etcd lacks the key by which earlier releases find it.",
    ),
    afterRollback: {
      simulated: 'If 0.22 created the wallet, it exits with "wallet does not exist"',
    },
  },
  migrationConnections: simulated(
    "0.22",
    "The migrations of native SQL close their connections. Before, a start hung if `db.postgres.maxconnections` was too small for all pending ones.",
  ),
} as const satisfies Record<string, DatabaseChange>;

/** The releases after which an older one always refuses the database. */
export const alwaysVersioned = `${databaseChanges.versionRestored.since[0]} or later`;

const changes: readonly DatabaseChange[] = Object.values(databaseChanges);

/** Returns how a release treats its database. */
export function getDatabaseFormat(release: LndRelease): DatabaseFormat {
  const included = changes.filter(({ since }) => isSince(release, since));
  return Object.assign({}, firstFormat, ...included.map(({ format }) => format));
}

/** Returns the version that a database records after `release` has opened it, if it records one. */
export function getRecordedVersion(
  release: LndRelease,
  before: "new" | "unversioned" | "versioned",
): number | undefined {
  const { channelDbVersion, addsVersion } = getDatabaseFormat(release);
  const isAdded = addsVersion === "always" || (addsVersion === "onCreation" && before === "new");
  return isAdded || before === "versioned" ? channelDbVersion : undefined;
}

/** Two releases that use one database. */
export interface ReleasePair {
  readonly older: LndRelease;
  readonly newer: LndRelease;
  /** Whether they use native SQL. Undefined if that is not known. */
  readonly usesNativeSql?: boolean | undefined;
}

/** Lists what goes wrong if the older release serves after the newer one, as sentences without a period. */
export function listRollbackEffects({ older, newer, usesNativeSql }: ReleasePair) {
  const effects = changes
    .filter(({ since }) => isSince(newer, since) && !isSince(older, since))
    .flatMap(({ afterRollback }) => afterRollback ?? []);
  const list = (kind: keyof (typeof effects)[number]) =>
    effects.flatMap((effect) => effect[kind] ?? []);
  const isPossible = usesNativeSql !== false && getDatabaseFormat(older).sqlData.length > 0;
  return {
    simulated: list("simulated"),
    notSimulated: [...list("always"), ...(isPossible ? list("withNativeSql") : [])].toReversed(),
  };
}

/**
 * Describes what the older release does on a database that the newer one has used, as a text that
 * follows its name, without a final period. Returns undefined if the table has no change between them that matters.
 */
export function describeRollback(pair: ReleasePair): string | undefined {
  const [older, newer] = [getDatabaseFormat(pair.older), getDatabaseFormat(pair.newer)];
  const { simulated, notSimulated } = listRollbackEffects(pair);
  const effects = [...simulated, ...notSimulated];
  const serves = ["may still serve", ...effects].join(". ");
  if (older.channelDbVersion >= newer.channelDbVersion)
    return effects.length === 0 ? undefined : serves;
  const exits = 'exits with "cannot revert to prior version"';
  if (older.addsVersion !== "never" || newer.addsVersion !== "never")
    return `looks healthy as a standby, but ${exits} whenever it is elected`;
  const [omittedSince] = databaseChanges.versionOmitted.since;
  return `${serves}. It ${exits} instead, if a release before ${omittedSince} created the database, or once ${alwaysVersioned} has used it`;
}
