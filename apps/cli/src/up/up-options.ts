import type { EtcdEndpoint, NetworkPlan, PostgresOptions } from "@leaderlab/cluster";
import { type ChannelOrder, clusterName, maxFolderBytes } from "@leaderlab/lnd-sim";
import type { CommandLine } from "../command-line/command-line.ts";
import { parseEtcdEndpoint, parseEtcdUser } from "../command-line/etcd-endpoint.ts";
import {
  anyString,
  choice,
  duration,
  type FlagValues,
  flag,
  integerBetween,
  port,
  repeatedFlag,
  secondsBetween,
  toggle,
} from "../command-line/flag.ts";
import { UsageError } from "../command-line/usage-error.ts";
import { checkOutput } from "../files/check-output.ts";
import { versionFlag } from "../lnd/version-flag.ts";

/** The options of `leaderlab up`. */
export interface UpOptions {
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
  /** The ports of the proxy in front of the nodes. Undefined if there is no proxy. */
  readonly proxy: ProxyPorts | undefined;
  /** Peers outside the cluster, channels and mining. */
  readonly network: PeersOptions;
  /**
   * A folder shared with other processes so that their nodes can pay each other. Empty if unused.
   */
  readonly lightningNetworkDir: string;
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

/** The proxy's client ports and its admin port. */
export interface ProxyPorts {
  readonly grpcPort: number;
  readonly restPort: number;
  readonly adminPort: number;
}

const maxNodes = 50;
const maxMembers = 7;
/** etcd's maximum lease TTL. */
const maxTtlSeconds = 9_000_000_000;
const maxPort = 65_535;
const maxSpeed = 1000;
/** The default port of the page and the API. */
export const defaultWebPort = 5170;

const flags = {
  nodes: flag({
    placeholder: "N",
    help: `The number of nodes, up to ${maxNodes}; with 0 there is only etcd, for your own programs.`,
    initial: "3",
    read: integerBetween(0, maxNodes),
  }),
  ttl: flag({
    placeholder: "S",
    help: "The election's session TTL in seconds; lnd's own is 90, and etcd grants at least 2.",
    initial: "3",
    read: secondsBetween(1, maxTtlSeconds),
  }),
  speed: flag({
    placeholder: "X",
    help: "Run the cluster's clock at X times real time, up to 1000; 0 pauses it. Cannot be combined with --etcd, whose leases run in real time.",
    initial: "1",
    read: readSpeed,
  }),
  etcd: repeatedFlag({
    placeholder: "URL",
    help: "Use an external etcd instead of the in-memory one. Repeat the flag for several members; the nodes are spread across them.",
    read: anyString,
  }),
  "etcd-user": flag({
    placeholder: "NAME:PASSWORD",
    help: "The etcd user to log in as.",
    read: anyString,
  }),
  "etcd-insecure-skip-verify": toggle("Do not verify etcd's TLS certificate."),
  db: choice({
    placeholder: "BACKEND",
    help: "etcd or postgres: where the nodes store their state. With postgres, etcd is only used for the election. Default: etcd.",
    names: ["etcd", "postgres"],
  }),
  postgres: flag({
    placeholder: "DSN",
    help: "Use an external Postgres instead of the in-memory one; implies --db postgres.",
    read: anyString,
  }),
  "no-election": toggle(
    "With postgres: disable leader election, so that all nodes write to one database at once.",
  ),
  namespace: flag({
    placeholder: "NS",
    help: "lnd's --db.etcd.namespace. Default: none.",
    initial: "",
    read: anyString,
  }),
  port: flag({
    placeholder: "P",
    help: `The port of the page and the API. For this and the other port flags, 0 picks a free port. Default: ${defaultWebPort}.`,
    read: port,
  }),
  "etcd-port": flag({
    placeholder: "P",
    help: "The port of the in-memory etcd.",
    initial: "2379",
    read: port,
  }),
  "etcd-members": flag({
    placeholder: "N",
    help: `The number of members of the in-memory etcd, from 1 to ${maxMembers}, on consecutive ports. The members elect their own Raft leader, and each node connects to one of them.`,
    initial: "1",
    read: integerBetween(1, maxMembers),
  }),
  "rest-port": flag({
    placeholder: "P",
    help: "The first node's REST port; the others use the next ones.",
    initial: "8080",
    read: port,
  }),
  "rpc-port": flag({
    placeholder: "P",
    help: "The first node's gRPC port; the others use the next ones.",
    initial: "10009",
    read: port,
  }),
  proxy: toggle(
    "Adds a proxy in front of the nodes that connects clients to the leader: gRPC on 11009, REST on 8090, and /leader, /ready, /metrics and grpc.health.v1 on 9110.",
  ),
  "proxy-ports": flag({
    placeholder: "GRPC,REST,ADMIN",
    help: "The proxy's ports, with 0 for a free one; implies --proxy.",
    read: readProxyPorts,
  }),
  peer: toggle(
    "Adds alice, a node outside the cluster with its own wallet, which can pay the cluster and be paid by it. It uses the next ports after the nodes.",
  ),
  peers: flag({
    placeholder: "NAME,…",
    help: "Adds further peers with these names.",
    initial: "",
    read: readPeers,
  }),
  channel: repeatedFlag({
    placeholder: "FROM:TO=SAT",
    help: "Opens a channel at startup; the name lnd stands for the cluster. FROM:TO=SAT,PUSHED pushes part of the capacity to the other side.",
    read: readChannel,
  }),
  "mine-every": flag({
    placeholder: "DURATION",
    help: "Mines a block at this interval. Default: only with leaderlab mine.",
    read: duration,
  }),
  network: flag({
    placeholder: "FILE",
    help: "Reads peers, channels and mineEvery from a YAML file.",
    read: anyString,
  }),
  "accept-keysend": toggle("Every node and peer accepts keysend payments."),
  "accept-amp": toggle("Every node and peer accepts AMP payments without an invoice."),
  "lnd-version": versionFlag("The version of lnd that every node and peer simulates"),
  "lnd-flag": repeatedFlag({
    placeholder: "FLAG",
    help: "An lnd flag for every node and peer, such as --lnd-flag=--requireinterceptor.",
    read: anyString,
  }),
  "lightning-network": flag({
    placeholder: "FOLDER",
    help: "Allows payments to and from nodes of other processes that were started with --sim.lightning-network=FOLDER.",
    initial: "",
    read: readFolder,
  }),
  "no-web": toggle(
    "Serve only the API, without the page. Commands such as leaderlab time, fault and mine still work.",
  ),
  json: toggle("Print the output as one JSON object per line."),
  timeline: flag({
    placeholder: "FILE",
    help: "Stream the timeline to a file as JSON lines, starting with a header. An existing file is replaced.",
    read: anyString,
  }),
};

type Values = FlagValues<typeof flags>;

/** The command-line definition of `leaderlab up`. */
export const upCommandLine: CommandLine<typeof flags, UpOptions> = {
  name: "up",
  forms: ["[flags]"],
  about:
    "Runs the playground: an etcd in memory, simulated lnd nodes lnd-1, lnd-2 … that compete for leadership, and a web page.",
  flags,
  examples: [
    "--nodes 5 --ttl 10",
    "--proxy --peer",
    "--peers bob,carol --channel lnd:bob=1000000",
    "--etcd http://127.0.0.1:2379 --namespace lab-",
  ],
  read(values) {
    const { nodes } = values;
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
    if (values.speed !== 1 && values.etcd.length > 0) {
      throw new UsageError(
        "--speed cannot be combined with --etcd: the leases of that etcd run in real time",
      );
    }
    if (values["etcd-members"] > 1 && values.etcd.length > 0) {
      throw new UsageError(
        "--etcd-members applies only to the in-memory etcd; with --etcd, list each member",
      );
    }
    return {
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
      proxy: values["proxy-ports"] ?? (values.proxy ? defaultProxyPorts : undefined),
      network,
      lightningNetworkDir: values["lightning-network"],
      lndFlags: collectLndFlags(values),
      hasWeb: !values["no-web"],
      isJson: values.json,
      timelinePath: timeline,
    };
  },
};

/** Rejects flags that make no sense with `--nodes 0`. */
function checkWithoutNodes(values: Values): void {
  const nodeFlags = [
    ["--proxy", values.proxy || values["proxy-ports"] !== undefined],
    ["--db postgres", values.db === "postgres" || values.postgres !== undefined],
    ["--channel", values.channel.length > 0],
    ["--network", values.network !== undefined],
    ["--peer", values.peer || values.peers.length > 0],
  ] as const;
  const invalid = nodeFlags.find(([, isGiven]) => isGiven);
  if (invalid === undefined) return;
  throw new UsageError(`${invalid[0]} needs nodes: leave it out, or use --nodes 1 or more`);
}

function collectLndFlags(values: Values): readonly string[] {
  const enabledToggles = (["accept-keysend", "accept-amp"] as const).filter((name) => values[name]);
  const version = values["lnd-version"] ? [`sim.version=${values["lnd-version"].text}`] : [];
  return [...enabledToggles, ...version, ...values["lnd-flag"]].map((item) =>
    item.startsWith("-") ? item : `--${item}`,
  );
}

const maxPeers = 10;

function readPeers(text: string): readonly string[] {
  const names = text === "" ? [] : text.split(",");
  const invalid = names.find(
    (name) => !/^[a-z][a-z0-9-]{0,30}$/.test(name) || name === clusterName,
  );
  if (invalid !== undefined) {
    throw new UsageError(
      `--peers takes names made of a-z, 0-9 and -, other than lnd: "${invalid}"`,
    );
  }
  if (names.length > maxPeers) throw new UsageError(`--peers takes ${maxPeers} names at most`);
  return names;
}

function readChannel(text: string): ChannelOrder {
  const [, from, to, capacity, pushed] =
    /^([^:=]+):([^:=]+)=(\d{1,8})(?:,(\d{1,8}))?$/.exec(text) ?? [];
  if (from !== undefined && to !== undefined && capacity !== undefined) {
    return { from, to, capacity: Number(capacity), pushed: Number(pushed ?? 0) };
  }
  throw new UsageError(`--channel takes FROM:TO=SATOSHIS, such as lnd:bob=1000000, not "${text}"`);
}

function readNetworkOptions(values: Values): PeersOptions {
  const peers = [...new Set([...(values.peer ? ["alice"] : []), ...values.peers])];
  const { channel: channels, network: file } = values;
  const nodeNames = [clusterName, ...peers];
  const unknownName = channels
    .flatMap(({ from, to }) => [from, to])
    .find((item) => !nodeNames.includes(item));
  if (unknownName !== undefined && file === undefined) {
    throw new UsageError(`--channel names ${unknownName}; add it to --peers`);
  }
  const hasNetwork = peers.length > 0 || file !== undefined;
  if (hasNetwork && channels.length > 0 && values["lightning-network"] !== "") {
    throw new UsageError(
      "--channel cannot be combined with --lightning-network: its nodes share no chain",
    );
  }
  return { peers, channels, file, mineEveryMs: values["mine-every"] };
}

const defaultProxyPorts: ProxyPorts = { grpcPort: 11_009, restPort: 8090, adminPort: 9110 };

function readProxyPorts(text: string): ProxyPorts {
  const [grpcPort, restPort, adminPort, ...extra] = text.split(",").map((item) => {
    if (/^\d{1,5}$/.test(item) && Number(item) <= maxPort) return Number(item);
    throw new UsageError(`--proxy-ports takes GRPC,REST,ADMIN, such as 0,0,0, not "${text}"`);
  });
  if (grpcPort !== undefined && restPort !== undefined && adminPort !== undefined) {
    if (extra.length === 0) return { grpcPort, restPort, adminPort };
  }
  throw new UsageError(`--proxy-ports takes three ports: GRPC,REST,ADMIN, not "${text}"`);
}

function readFolder(path: string): string {
  if (Buffer.byteLength(path) <= maxFolderBytes) return path;
  throw new UsageError(`--lightning-network takes a path of at most ${maxFolderBytes} bytes`);
}

function readSpeed(text: string): number {
  const speed = Number(text);
  if (/^\d+(\.\d+)?$/.test(text) && speed <= maxSpeed) return speed;
  throw new UsageError(`--speed takes a number from 0 to ${maxSpeed}, not "${text}"`);
}

function readPostgresOptions(values: Values): PostgresOptions | undefined {
  const { db = values.postgres === undefined ? "etcd" : "postgres", postgres: dsn } = values;
  const hasElection = !values["no-election"];
  if (db === "postgres") return { hasElection, ...(dsn !== undefined && { dsn }) };
  if (dsn !== undefined) throw new UsageError("--postgres requires --db postgres");
  if (!hasElection) throw new UsageError("--no-election requires --db postgres");
  return undefined;
}
