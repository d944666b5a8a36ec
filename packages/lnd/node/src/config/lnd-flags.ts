import { type FlagGroup, type FlagRow, flatten, group } from "./flag-row.ts";
import { applicationRows } from "./flags/application.ts";
import { chainRows as chain } from "./flags/chain.ts";
import { clusterRows as cluster } from "./flags/cluster.ts";
import { databaseRows as database } from "./flags/database.ts";
import { diagnosticsRows as diagnostics } from "./flags/diagnostics.ts";
import { litecoinRows } from "./flags/litecoin.ts";
import { networkRows as network } from "./flags/network.ts";
import { simulationRows as simulation } from "./flags/simulation.ts";
import { subserverRows as subserver } from "./flags/subservers.ts";

/**
 * Every flag of every supported lnd release, grouped and ordered as in the help, with the newest
 * defaults. `getReleaseFlags` narrows it to one release. A group without flags is still a valid
 * section of lnd.conf. To add a flag, add a row to a table in `flags/`.
 */
export const lndFlags: FlagGroup = group("Application Options", applicationRows.application, [
  group("Pprof", diagnostics.pprof),
  group("Bitcoin", chain.bitcoin),
  group("btcd", chain.btcd),
  group("bitcoind", chain.bitcoind),
  group("neutrino", chain.neutrino),
  group("Litecoin", litecoinRows.litecoin),
  group("ltcd", litecoinRows.ltcd),
  group("litecoind", litecoinRows.litecoind),
  group("Autopilot", network.autopilot),
  group("Tor", network.tor),
  group(
    "subrpc",
    [],
    [
      group("signrpc", subserver.signrpc),
      group("walletrpc", subserver.walletrpc),
      group("chainrpc", subserver.chainrpc),
      group("routerrpc", subserver.routerrpc, [
        group("apriori", subserver.apriori),
        group("bimodal", subserver.bimodal),
      ]),
    ],
  ),
  group("hodl", []),
  group("fee", network.fee),
  group("invoices", network.invoices),
  group("routing", network.routing, [group("blinding", network.blinding)]),
  group("gossip", network.gossip),
  group("workers", network.workers),
  group("caches", network.caches),
  group("prometheus", diagnostics.prometheus),
  group("wtclient", network.wtclient),
  group("watchtower", network.watchtower),
  group("protocol", network.protocol),
  group(
    "healthcheck",
    [],
    [
      group("chainbackend", cluster.chainBackend),
      group("diskspace", cluster.diskSpace),
      group("tls", cluster.tls),
      group("torconnection", cluster.torConnection),
      group("remotesigner", cluster.remoteSignerHealth),
      group("leader", cluster.leader),
    ],
  ),
  group("db", database.db, [
    group("etcd", database.etcd),
    group("bolt", database.bolt),
    group("postgres", database.postgres, [group("query", database.postgresQuery)]),
    group("sqlite", database.sqlite, [group("query", database.sqliteQuery)]),
  ]),
  group("cluster", cluster.cluster),
  group("rpcmiddleware", subserver.rpcMiddleware),
  group("remotesigner", subserver.remoteSigner),
  group("watchonlynode", subserver.watchOnlyNode),
  group("sweeper", network.sweeper, [group("sweeper.budget", network.sweeperBudget)]),
  group("htlcswitch", network.htlcswitch),
  group("grpc", subserver.grpc),
  group("logging", diagnostics.logging, [
    group("console", diagnostics.console),
    group("file", diagnostics.file),
  ]),
  group("dev", diagnostics.dev),
  group("Simulation", simulation.sim),
]);

type RowsIn<T extends Readonly<Record<string, readonly FlagRow[]>>> = T[keyof T][number];

/** The union of all flag definitions, with their literal names and types. */
type DefinedFlagRow =
  | RowsIn<typeof applicationRows>
  | RowsIn<typeof chain>
  | RowsIn<typeof cluster>
  | RowsIn<typeof database>
  | RowsIn<typeof diagnostics>
  | RowsIn<typeof network>
  | RowsIn<typeof simulation>
  | RowsIn<typeof subserver>;

/** The name of a flag. */
export type FlagName = DefinedFlagRow["name"];

/** The Go type of a flag. */
export type TypeOfFlag<N extends FlagName> = Extract<DefinedFlagRow, { readonly name: N }>["type"];

/** The flags of all releases, in lnd's order. */
export const allFlagRows: readonly FlagRow[] = flatten(lndFlags).flatMap((group) => group.rows);

const rowsByName = new Map(allFlagRows.map((row) => [row.name, row]));

/**
 * Flags that lnd's leader election guide spells differently from lnd itself. Accepting them lets
 * the guide's command line work unchanged. Mirrors: lnd docs/leader_election.md.
 */
export const leaderGuideSpellings: ReadonlyMap<string, FlagName> = new Map([
  ["db.etcd.certfile", "db.etcd.cert_file"],
  ["db.etcd.keyfile", "db.etcd.key_file"],
]);

/** Returns the definition of a flag. */
export function lndFlagRow(name: FlagName): FlagRow {
  const row = rowsByName.get(name);
  if (row === undefined) throw new Error(`no flag ${name}`);
  return row;
}
