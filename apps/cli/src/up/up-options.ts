import type { EtcdEndpoint, NetworkPlan, PostgresOptions } from "@leaderlab/cluster";
import { clusterName } from "@leaderlab/lnd-sim";
import type { CommandLine, GivenFlags } from "../command-line/command-line.ts";
import { parseEtcdEndpoint, parseEtcdUser } from "../command-line/etcd-endpoint.ts";
import type { FlagValues } from "../command-line/flag.ts";
import { UsageError } from "../command-line/usage-error.ts";
import { checkOutput } from "../files/check-output.ts";
import { defaultBitcoindPort } from "../lab-folder/lab-info.ts";
import { upFlags as flags, loopback, maxPort, type ProxyPorts, toLndFlag } from "./up-flags.ts";

/** The options of `leaderlab up`. */
export interface UpOptions {
  /** The folder that stores the lab. Undefined for a lab that is discarded on exit. */
  readonly dir: string | undefined;
  readonly isFresh: boolean;
  /** Whether a new chain starts at height 0, without funds or channels. */
  readonly isEmpty: boolean;
  readonly isDetached: boolean;
  /** Whether a stopped lab runs only to be changed: on free ports, without a proxy or mining. */
  readonly isTransient: boolean;
  /** Tells explicit flags from defaults, which a stored lab overrides. */
  readonly givenFlags: GivenFlags;
  /** The IP address of the nodes, the peers and the proxy. */
  readonly listen: string;
  readonly apiListen: string;
  readonly etcdListen: string;
  readonly nodes: number;
  readonly ttlSeconds: number;
  /** The speed of the cluster's clock, as a multiple of real time. */
  readonly speed: number;
  /** External etcd endpoints. If there are none, an in-memory etcd is started. */
  readonly etcd: readonly EtcdEndpoint[];
  readonly namespace: string;
  /** Undefined if the nodes store their state in etcd. */
  readonly postgres: PostgresOptions | undefined;
  /**
   * The port of the page and the API. Undefined means the default port, with a fallback to a free
   * one under `--no-web`.
   */
  readonly webPort: number | undefined;
  /** The port of the in-memory etcd. For every port option, 0 picks a free port. */
  readonly etcdPort: number;
  /** The number of members of the in-memory etcd. */
  readonly etcdMembers: number;
  readonly restPort: number;
  readonly rpcPort: number;
  /** The port of bitcoind's JSON-RPC. Undefined if it is not served. */
  readonly bitcoindPort: number | undefined;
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
  /** Whether a payment needs a channel even before the lab has one. */
  readonly requiresChannels: boolean;
  /** lnd flags for every node and peer. */
  readonly lndFlags: readonly string[];
  readonly hasWeb: boolean;
  readonly isJson: boolean;
  /** The file that the timeline is written to, as JSON lines. */
  readonly timelinePath: string | undefined;
}

/** The peers and channels given on the command line. */
export interface PeersOptions extends NetworkPlan {
  /** The `--network` file, which adds further peers and channels. */
  readonly file: string | undefined;
}

type Values = FlagValues<typeof flags>;

/** The command-line definition of `leaderlab up`. */
export const upCommandLine: CommandLine<typeof flags, UpOptions> = {
  name: "up",
  forms: ["[flags]"],
  about:
    "Runs the playground: an etcd in memory, simulated lnd nodes lnd-1, lnd-2 … that compete for leadership, and a web page. With --dir, it runs a Lightning network for daily development that survives restarts.",
  flags,
  examples: [
    "--dir .lab",
    "--nodes 5 --ttl 10s",
    "--proxy --peer",
    "--peers bob,carol --channel lnd:bob=1000000",
    "--etcd http://127.0.0.1:2379 --namespace lab-",
  ],
  read(values, _positionals, givenFlags) {
    const { nodes } = values;
    checkCombinations(values, givenFlags);
    if (nodes === 0) checkWithoutNodes(values);
    const user = parseEtcdUser(values["etcd-user"]);
    const insecureSkipVerify = values["etcd-insecure-skip-verify"];
    const network = readNetworkOptions(values);
    const { timeline, network: planFile } = values;
    if (timeline !== undefined && planFile !== undefined) {
      checkOutput("--timeline", timeline, [planFile]);
    }
    const firstPort = (name: "rest-port" | "rpc-port") => {
      const first = values[name];
      const ports = nodes + network.peers.length;
      if (first === 0 || first + ports - 1 <= maxPort) return first;
      throw new UsageError(`--${name}=${first} leaves no room for ${ports} ports`);
    };
    return {
      dir: values.dir,
      isFresh: values.fresh,
      isEmpty: values.empty,
      isDetached: values.detach,
      isTransient: false,
      givenFlags,
      listen: values.listen,
      apiListen: values["api-listen"],
      etcdListen: values["etcd-listen"],
      nodes,
      speed: values.speed,
      ttlSeconds: values.ttl,
      etcd: values.etcd
        .flatMap((text) => text.split(","))
        .map((url) => ({ ...parseEtcdEndpoint(url), insecureSkipVerify, ...(user && { user }) })),
      namespace: values.namespace,
      postgres: readPostgresOptions(values),
      webPort: values.port,
      etcdPort: values["etcd-port"],
      etcdMembers: values["etcd-members"],
      restPort: firstPort("rest-port"),
      rpcPort: firstPort("rpc-port"),
      bitcoindPort: readBitcoindPort(values, givenFlags),
      bitcoindAuth: values["bitcoind-auth"],
      feeRate: values["fee-rate"],
      proxy: values["proxy-ports"] ?? (values.proxy ? defaultProxyPorts : undefined),
      network,
      lightningNetworkDir: values["lightning-network"],
      requiresChannels: readRequiresChannels(values),
      lndFlags: collectLndFlags(values),
      hasWeb: !values["no-web"],
      isJson: values.json,
      timelinePath: timeline,
    };
  },
};

/** The flags that would keep part of a lab's state outside its folder. */
const externalStateFlags = ["etcd", "db", "postgres", "no-election", "lightning-network"];

function checkCombinations(values: Values, given: GivenFlags): void {
  if (values.fresh && values.dir === undefined) {
    throw new UsageError("--fresh needs --dir; without it, every start is fresh");
  }
  const external = externalStateFlags.find((name) => given.has(name));
  if (values.dir !== undefined && external !== undefined) {
    throw new UsageError(
      `--${external} cannot be combined with --dir, which keeps the whole lab in its folder`,
    );
  }
  if (values.etcd.length === 0) return;
  if (values.speed !== 1) {
    throw new UsageError(
      "--speed cannot be combined with --etcd: the leases of that etcd run in real time",
    );
  }
  if (values["etcd-members"] > 1) {
    throw new UsageError(
      "--etcd-members applies only to the in-memory etcd; with --etcd, list each member",
    );
  }
  if (given.has("etcd-listen"))
    throw new UsageError("--etcd-listen applies only to the in-memory etcd");
}

/** Rejects flags that make no sense with `--nodes 0`. */
function checkWithoutNodes(values: Values): void {
  // A file or a stored lab may have further peers, and `buildNetworkPlan` checks those.
  const mayBePeer =
    values.peers.includes(clusterName) || (values.network ?? values.dir) !== undefined;
  const namesCluster = values.channel.some(({ from, to }) => [from, to].includes(clusterName));
  const nodeFlags = [
    ["--proxy", values.proxy || values["proxy-ports"] !== undefined],
    ["--db postgres", values.db === "postgres" || values.postgres !== undefined],
    ["--channel", namesCluster && !mayBePeer],
  ] as const;
  const invalid = nodeFlags.find(([, isGiven]) => isGiven);
  if (invalid === undefined) return;
  throw new UsageError(`${invalid[0]} needs nodes: leave it out, or use --nodes 1 or more`);
}

function collectLndFlags(values: Values): readonly string[] {
  const enabledToggles = (["accept-keysend", "accept-amp"] as const).filter((name) => values[name]);
  const version = values["lnd-version"] ? [`sim.version=${values["lnd-version"].text}`] : [];
  const lag = values.lag ? [`sim.lag=${values.lag}`] : [];
  // An empty flag clears those that a stored lab remembers.
  const others = values["lnd-flag"].filter((text) => text !== "");
  return [...enabledToggles, ...version, ...lag, ...others].map(toLndFlag);
}

function readNetworkOptions(values: Values): PeersOptions {
  const peers = [...new Set([...(values.peer ? ["alice"] : []), ...values.peers])];
  const { channel: channels, network: file } = values;
  // A stored lab has its own number of nodes, so `buildNetworkPlan` checks that case.
  if (values.dir === undefined && values.nodes > 0 && peers.includes(clusterName)) {
    throw new UsageError(`--peers takes names other than ${clusterName}, unless --nodes is 0`);
  }
  const nodeNames = [clusterName, ...peers];
  const unknownName = channels
    .flatMap(({ from, to }) => [from, to])
    .find((item) => !nodeNames.includes(item));
  // A file or a stored lab may have further peers.
  if (unknownName !== undefined && (file ?? values.dir) === undefined) {
    throw new UsageError(`--channel names ${unknownName}; add it to --peers`);
  }
  const hasNetwork = peers.length > 0 || file !== undefined;
  if (hasNetwork && channels.length > 0 && values["lightning-network"] !== "") {
    throw new UsageError(
      "--channel cannot be combined with --lightning-network: its nodes share no chain",
    );
  }
  return { peers, channels, file, mineEveryMs: values["mine-every"] || undefined };
}

function readRequiresChannels(values: Values): boolean {
  // --peer promises that alice can pay, although it opens no channel.
  const hasBarePeer = values.peer && !values.empty && values.channel.length === 0;
  if (values["direct-payments"] || hasBarePeer) return false;
  return (values.dir ?? values["bitcoind-port"]) !== undefined;
}

function readBitcoindPort(values: Values, given: GivenFlags): number | undefined {
  const { dir, listen, "bitcoind-port": port, "bitcoind-auth": auth } = values;
  const chainFlag = ["bitcoind-port", "fee-rate", "empty"].find((name) => given.has(name));
  if (chainFlag !== undefined && values["lightning-network"] !== "") {
    throw new UsageError(
      `--${chainFlag} cannot be combined with --lightning-network: its nodes share no chain`,
    );
  }
  if (values["no-bitcoind"]) {
    if (port === undefined) return undefined;
    throw new UsageError("--bitcoind-port cannot be combined with --no-bitcoind");
  }
  // A lab whose nodes are off their default ports probably runs beside another one.
  if (dir !== undefined) return port ?? (given.has("rpc-port") ? 0 : defaultBitcoindPort);
  if (port === undefined && auth !== undefined)
    throw new UsageError("--bitcoind-auth needs --bitcoind-port or --dir");
  if (port !== undefined && auth === undefined && listen !== loopback) {
    throw new UsageError(
      "--bitcoind-port with --listen needs --bitcoind-auth, because the default password is public",
    );
  }
  return port;
}

const defaultProxyPorts: ProxyPorts = { grpcPort: 11_009, restPort: 8090, adminPort: 9110 };

function readPostgresOptions(values: Values): PostgresOptions | undefined {
  const { db = values.postgres === undefined ? "etcd" : "postgres", postgres: dsn } = values;
  const hasElection = !values["no-election"];
  if (db === "postgres") return { hasElection, ...(dsn !== undefined && { dsn }) };
  if (dsn !== undefined) throw new UsageError("--postgres requires --db postgres");
  if (!hasElection) throw new UsageError("--no-election requires --db postgres");
  return undefined;
}
