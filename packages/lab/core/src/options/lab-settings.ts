import type { EtcdEndpoint } from "@leaderlab/cluster-core";
import type { NetworkPlan } from "@leaderlab/cluster-core/formats";
import { parseLndRelease, versionChoices } from "@leaderlab/lnd-node/release";
import { quoteInput } from "@leaderlab/text";
import { readLabDir } from "../folder/lab-paths.ts";
import { OptionError } from "../messages/lab-error.ts";
import { type DatabaseSettings, readDatabaseOptions } from "./database-options.ts";
import { parseEtcdEndpoints, parseEtcdUser } from "./etcd-endpoint.ts";
import type { LabDefaults } from "./lab-defaults.ts";
import { type LabOptions, labLimits, loopback, type ProxyPorts, toLndFlag } from "./lab-options.ts";
import { listOwnPorts, type OwnPort, type PortOption } from "./own-ports.ts";
import {
  readChannel,
  readCredentials,
  readFolder,
  readListenAddress,
  readPeers,
} from "./read-values.ts";
import { checkRealOptions, findRealFolder } from "./real-options.ts";
import { readWatchdogOptions } from "./watchdog-options.ts";

/** A lab's options, parsed and completed with their defaults. */
export interface LabSettings extends DatabaseSettings {
  /** The folder with lnd and btcd. Undefined if the nodes are simulated. */
  readonly real: string | undefined;
  /** The folder that stores the lab. Undefined for a lab that is discarded on exit. */
  readonly dir: string | undefined;
  readonly isFresh: boolean;
  /** Whether a new chain starts at height 0, without funds or channels. */
  readonly isEmpty: boolean;
  /** Whether a stopped lab runs only to be changed: on free ports, without a proxy or mining. */
  readonly isTransient: boolean;
  /** Tells explicit options from defaults, which a stored lab overrides. */
  readonly given: LabOptions;
  readonly defaults: LabDefaults;
  /** The IP address of the nodes, the peers and the proxy. */
  readonly listen: string;
  readonly apiListen: string;
  readonly etcdListen: string;
  readonly nodes: number;
  /** Whether the nodes have no password file, so that a client has to unlock each leader. */
  readonly isLocked: boolean;
  readonly ttlSeconds: number;
  readonly hasWatchdog: boolean;
  readonly hasHandover: boolean;
  /** The speed of the cluster's clock, as a multiple of real time. */
  readonly speed: number;
  /** External etcd endpoints. If there are none, an in-memory etcd is started. */
  readonly etcd: readonly EtcdEndpoint[];
  readonly namespace: string;
  /** The port of the page and the API. */
  readonly webPort: number;
  /** The port of the in-memory etcd. For every port option, 0 picks a free port. */
  readonly etcdPort: number;
  /** The number of members of the in-memory etcd. */
  readonly etcdMembers: number;
  /** The first of the nodes' REST ports. */
  readonly restPort: number;
  readonly rpcPort: number;
  /** The ports that single nodes have in place of one from those ranges. */
  readonly ownPorts: readonly OwnPort[];
  /** What the nodes' identities and credentials are derived from. Undefined if they are random. */
  readonly seed: number | undefined;
  /** The port of bitcoind's JSON-RPC. Undefined if it is not served. */
  readonly bitcoindPort: number | undefined;
  /** Undefined for a random password. */
  readonly bitcoindAuth: { readonly user: string; readonly password: string } | undefined;
  /** The fee estimate to set at the start, in sat/vbyte. */
  readonly feeRate: number | undefined;
  /** The ports of the proxy in front of the nodes. Undefined if there is no proxy. */
  readonly proxy: ProxyPorts | undefined;
  /** Peers outside the cluster, channels and mining. */
  readonly network: PeersOptions;
  /** What the flags ask of a stored lab that already exists, in addition to `network`. */
  readonly requestedNetwork?: NetworkPlan;
  /**
   * A folder shared with other processes so that their nodes can pay each other. Empty if unused.
   */
  readonly lightningNetworkDir: string;
  readonly replaysByCreation?: boolean;
  /** Whether nodes pay each other without a channel, until the lab has one. */
  readonly directPayments: boolean;
  /** lnd flags for every node and peer. */
  readonly lndFlags: readonly string[];
  /** The stored flags that a new lab would refuse. They are not passed to any node. */
  readonly ignoredLndFlags?: readonly string[];
  readonly hasWeb: boolean;
}

/** The peers and channels that the options name. */
export interface PeersOptions extends NetworkPlan {
  /** The `--network` file, which adds further peers and channels. */
  readonly file: string | undefined;
}

/** Whether the options replace the default network with peers or channels of their own. */
export const describesNetwork = ({ peers, channels, network }: LabOptions) =>
  (peers ?? channels ?? network) !== undefined;

/** Returns an option that keeps part of the lab's state outside its folder, if there is one. */
export function findExternalState(given: LabOptions): keyof LabOptions | undefined {
  if (given.election === false) return "election";
  // A lab's folder can hold the data of Postgres, but not that of etcd.
  if (given.db === "etcd" || (given.db && given.dir === undefined)) return "db";
  const options = ["etcd", "postgres", "lightningNetwork"] as const;
  return options.find((option) => given[option] !== undefined);
}

/**
 * Completes options that have passed `labOptionTable`. Throws an OptionError if they
 * contradict each other.
 */
export function resolveSettings(given: LabOptions, base: LabDefaults): LabSettings {
  const real = findRealFolder(given);
  if (real !== undefined) checkRealOptions(given);
  const defaults = real === undefined ? base : { ...base, nodes: 1, isStored: true };
  const { ports } = defaults;
  const { nodes = defaults.nodes, etcdInsecureSkipVerify: insecureSkipVerify = false } = given;
  const listen = readListenAddress(given.listen ?? loopback, "listen");
  const network = readNetworkOptions(given);
  checkCombinations(given);
  if (nodes === 0) checkWithoutNodes(given);
  const user = parseEtcdUser(given.etcdUser);
  const readFirstPort = (option: PortOption) => {
    const first = typeof given[option] === "number" ? given[option] : ports[option];
    const count = nodes + network.peers.length;
    if (first === 0 || first + count - 1 <= labLimits.maxPort) return first;
    throw new OptionError((spell) => `${spell(option, first)} leaves no room for ${count} ports`);
  };
  const hasProxy = given.proxy ?? (defaults.hasProxy && nodes > 1);
  return {
    given,
    defaults,
    real,
    dir: given.dir === undefined ? undefined : readLabDir(given.dir),
    isFresh: given.fresh ?? false,
    isEmpty: given.empty ?? false,
    isTransient: false,
    listen,
    apiListen: readListenAddress(given.apiListen ?? loopback, "apiListen"),
    etcdListen: readListenAddress(given.etcdListen ?? loopback, "etcdListen"),
    nodes,
    isLocked: given.locked ?? false,
    speed: given.clock === "virtual" ? 0 : (given.speed ?? 1),
    ...readWatchdogOptions(given, nodes),
    etcd: parseEtcdEndpoints(given.etcd ?? []).map((endpoint) => ({
      ...endpoint,
      insecureSkipVerify,
      ...(user && { user }),
    })),
    namespace: given.namespace ?? "",
    ...readDatabaseOptions(real === undefined ? given : {}, nodes),
    webPort: given.port ?? ports.webPort,
    etcdPort: given.etcdPort ?? ports.etcdPort,
    etcdMembers: given.etcdMembers ?? 1,
    restPort: readFirstPort("restPort"),
    rpcPort: readFirstPort("rpcPort"),
    ownPorts: listOwnPorts(given),
    seed: given.seed,
    bitcoindPort: real === undefined ? readBitcoindPort(given, defaults) : undefined,
    bitcoindAuth:
      given.bitcoindAuth === undefined
        ? undefined
        : readCredentials(given.bitcoindAuth, "bitcoindAuth"),
    feeRate: given.feeRate,
    proxy: given.proxyPorts ?? (hasProxy ? ports.proxy : undefined),
    network,
    lightningNetworkDir: readFolder(given.lightningNetwork ?? ""),
    ...(given.replaysByCreation && { replaysByCreation: true }),
    directPayments: Boolean(given.directPayments || given.lightningNetwork),
    lndFlags: collectLndFlags(given, real !== undefined),
    hasWeb: given.web ?? true,
  };
}

function checkCombinations(given: LabOptions): void {
  const { dir, etcd = [], etcdMembers = 1, speed = 1 } = given;
  if (given.fresh && dir === undefined) {
    throw new OptionError(
      (spell) => `${spell("fresh")} needs ${spell("dir")}; without it, every start is fresh`,
    );
  }
  const external = findExternalState(given);
  if (dir !== undefined && external !== undefined) {
    throw new OptionError(
      (spell) =>
        `${spell(external, external === "election" ? false : external === "db" ? given.db : undefined)} cannot be combined with ${spell("dir")}, which keeps the whole lab in its folder`,
    );
  }
  const chainOption = (["channels", "bitcoindPort", "feeRate", "empty"] as const).find(
    (option) => given[option] !== undefined,
  );
  if (chainOption !== undefined && given.lightningNetwork) {
    throw new OptionError(
      (spell) =>
        `${spell(chainOption)} cannot be combined with ${spell("lightningNetwork")}: its nodes share no chain`,
    );
  }
  if (given.clock === "virtual" && (speed !== 1 || etcd.length > 0)) {
    throw new OptionError(
      (spell) => `a virtual clock cannot be combined with ${spell("speed")} or ${spell("etcd")}`,
    );
  }
  if (etcd.length === 0) return;
  if (speed !== 1) {
    throw new OptionError(
      (spell) =>
        `${spell("speed")} cannot be combined with ${spell("etcd")}: the leases of that etcd run in real time`,
    );
  }
  if (etcdMembers > 1) {
    throw new OptionError(
      (spell) =>
        `${spell("etcdMembers")} applies only to the in-memory etcd; with ${spell("etcd")}, list each member`,
    );
  }
  if (given.etcdListen !== undefined)
    throw new OptionError((spell) => `${spell("etcdListen")} applies only to the in-memory etcd`);
}

/** Rejects options that make no sense without nodes. */
function checkWithoutNodes({ proxy, proxyPorts, locked, db, postgres }: LabOptions): void {
  const option = proxy || proxyPorts !== undefined ? "proxy" : locked && "locked";
  if (!option && db !== "postgres" && postgres === undefined) return;
  throw new OptionError(
    (spell) =>
      `${option ? spell(option) : spell("db", "postgres")} needs nodes: leave it out, or use ${spell("nodes", 1)} or more`,
  );
}

function collectLndFlags(given: LabOptions, isReal: boolean): readonly string[] {
  const { lndVersion, lag, lndFlags = [] } = given;
  if (lndVersion !== undefined && !isReal && parseLndRelease(lndVersion) === undefined) {
    throw new OptionError(
      (spell) => `${spell("lndVersion")} takes ${versionChoices}, not ${quoteInput(lndVersion)}`,
    );
  }
  return [
    ...(given.acceptKeysend ? ["accept-keysend"] : []),
    ...(given.acceptAmp ? ["accept-amp"] : []),
    // Real lnd's version is checked later, against the output of `lnd --version`.
    ...(lndVersion && !isReal ? [`sim.version=${lndVersion}`] : []),
    ...(lag ? [`sim.lag=${lag}`] : []),
    // An empty flag clears those that a stored lab remembers.
    ...lndFlags.filter((text) => text !== ""),
  ].map(toLndFlag);
}

function readNetworkOptions(given: LabOptions): PeersOptions {
  return {
    peers: [...new Set([...(given.peer ? ["alice"] : []), ...readPeers(given.peers ?? [])])],
    channels: (given.channels ?? []).map(readChannel),
    file: given.network,
    mineEveryMs: Number(given.mineEvery) || undefined,
  };
}

function readBitcoindPort(
  { bitcoind = true, bitcoindPort, rpcPort }: LabOptions,
  { ports }: LabDefaults,
): number | undefined {
  // A lab whose nodes are off their default ports probably runs beside another one.
  if (bitcoind) return bitcoindPort ?? (rpcPort === undefined ? ports.bitcoindPort : 0);
  if (bitcoindPort === undefined) return undefined;
  throw new OptionError(
    (spell) => `${spell("bitcoindPort")} cannot be combined with ${spell("bitcoind", false)}`,
  );
}
