import { type ChannelOrder, maxChannelFee } from "@leaderlab/lnd-sim/network-options";
import { is, type OptionTable, type Rule } from "@leaderlab/options";
import { toFlagName } from "../messages/lab-message.ts";

/** The options of `startLab`. Each is the flag of `leaderlab up` with the same name. */
export interface LabOptions {
  /**
   * Runs your node and its peers as real programs, from this folder with lnd and btcd. What they
   * cannot do is refused with `LAB_UNSUPPORTED`. Default: $LEADERLAB_REAL, or else false.
   */
  readonly real?: string | false;
  /** How many instances of your node run. Two or more elect a leader through etcd. Default: 1. */
  readonly nodes?: number;
  /**
   * The election's session TTL, in seconds or as a duration such as "90s". It is the longest wait
   * for a killed leader's lease to expire. Default: 3.
   */
  readonly ttl?: number | string;
  /** Whether a proxy connects clients to the leader. Default: true with two or more nodes. */
  readonly proxy?: boolean;
  /**
   * Makes your node wait in LOCKED for its password, "leaderlab", after every start and failover.
   * The lab is funded as usual, and its proxy also routes to a locked leader. Default: false.
   */
  readonly locked?: boolean;
  /**
   * With "virtual", time stands still once the lab serves, and nodes still answer calls. It passes
   * in `advance`, and in the methods that wait for a node. Default: "real".
   */
  readonly clock?: "real" | "virtual";
  /** The clock's speed as a multiple of real time, up to 1000. Default: 1. */
  readonly speed?: number;

  /**
   * The nodes of other parties. With this or `channels`, the lab has only what you name. Default:
   * alice, with half of a channel of 10,000,000 satoshis.
   */
  readonly peers?: readonly string[];
  /**
   * The channels to open, such as "lnd:bob=1000000", or "lnd:bob=1000000,400000" to push 400,000
   * satoshis to bob. `lnd` is your node, and other names must be in `peers`.
   */
  readonly channels?: readonly (string | ChannelOrder)[];
  /** The path of a YAML file with further peers and channels. */
  readonly network?: string;
  /** Starts at height 0, without funds or channels. Default: false. */
  readonly empty?: boolean;
  /**
   * Lets nodes pay each other any amount until the lab has a channel, and leaves out the default
   * channel. Default: false.
   */
  readonly directPayments?: boolean;
  /** Mines a block at this interval, in milliseconds or such as "10s". Default: only on request. */
  readonly mineEvery?: number | string;
  /** The fee estimate in sat/vbyte. Default: 1. */
  readonly feeRate?: number;

  /**
   * A seed from 1 up makes payments take time, and balances, chain sync and gossip lag, as on a real
   * network. Default: 0.
   */
  readonly lag?: number;
  /** The version of every node and peer, such as "0.19". Default: $LEADERLAB_LND_VERSION, or the newest. */
  readonly lndVersion?: string;
  /** lnd flags for every node and peer, such as "--requireinterceptor". */
  readonly lndFlags?: readonly string[];
  /** Whether every node and peer accepts keysend payments. Default: false. */
  readonly acceptKeysend?: boolean;
  /** Whether every node and peer accepts AMP payments without an invoice. Default: false. */
  readonly acceptAmp?: boolean;

  /** Keeps the lab in this folder, or reopens the one there. Default: a folder that `stop` deletes. */
  readonly dir?: string;
  /** Deletes the lab in `dir`, and creates a new one. Default: false. */
  readonly fresh?: boolean;
  /**
   * Derives each node's public key, macaroons and certificate from this number and the node's name,
   * so that every new lab has the same ones. They are then no secret. Default: they are random.
   */
  readonly seed?: number;
  /**
   * Keeps your node's data in etcd or Postgres, where faults affect it. With `dir`, only Postgres is
   * possible, and the lab remembers it. Default: in the folder, or Postgres with lnd's
   * `--db.use-native-sql`.
   */
  readonly db?: "etcd" | "postgres";
  /** The DSN of an external Postgres for your node's data, or one DSN for each node. */
  readonly postgres?: string | readonly string[];
  /**
   * Makes the database serve only the node that opened it last, as Postgres does with the fence. An
   * old leader then exits instead of corrupting a channel. Default: false.
   */
  readonly fence?: boolean;
  /**
   * Kills a node when it loses its election key, or just before its lease can expire, as the watchdog
   * script does. `ttl` then defaults to 10 s, and cannot be shorter. Default: false.
   */
  readonly watchdog?: boolean;
  /**
   * Makes the watchdog revoke a node's lease once lnd has exited, so that only a paused or
   * partitioned leader delays its successor. It needs `watchdog` and `fence`. Default: false.
   */
  readonly handover?: boolean;
  /** With false, all nodes write to Postgres at once. Default: true. */
  readonly election?: boolean;
  /** The URLs of an external etcd. Default: one in memory. */
  readonly etcd?: readonly string[];
  /** The user of the external etcd, as NAME:PASSWORD. */
  readonly etcdUser?: string;
  /** Whether to accept any TLS certificate from the external etcd. Default: false. */
  readonly etcdInsecureSkipVerify?: boolean;
  /** The number of members of the in-memory etcd, up to 7. Default: 1. */
  readonly etcdMembers?: number;
  /** lnd's `--db.etcd.namespace`. Default: none. */
  readonly namespace?: string;

  /** The IP address of the nodes, the peers, the proxy and bitcoind. Default: 127.0.0.1. */
  readonly listen?: string;
  /** The IP address of the page and the API, which reveal the macaroons. Default: 127.0.0.1. */
  readonly apiListen?: string;
  /** The IP address of the in-memory etcd. Default: 127.0.0.1. */
  readonly etcdListen?: string;
  /** The port of the page and the API. Like all ports, it defaults to a free one. */
  readonly port?: number;
  /**
   * The first node's gRPC port, after which the other nodes and the peers count up. Or the ports of
   * some of them by name, such as `{ alice: 10001, bob: 11009 }`.
   */
  readonly rpcPort?: number | Readonly<Record<string, number>>;
  /** The same for the REST ports. */
  readonly restPort?: number | Readonly<Record<string, number>>;
  /** The port of the in-memory etcd. */
  readonly etcdPort?: number;
  /** The proxy's ports. They imply `proxy`. */
  readonly proxyPorts?: ProxyPorts;
  /** Whether to serve bitcoind's JSON-RPC. Default: true. */
  readonly bitcoind?: boolean;
  /** The port of that JSON-RPC. */
  readonly bitcoindPort?: number;
  /** Its credentials, as USER:PASSWORD. Default: a random password, which is in `env`. */
  readonly bitcoindAuth?: string;
  /** Whether to serve the page at `apiUrl`. Default: true. */
  readonly web?: boolean;

  /** @internal Adds alice, even to a lab that has other peers or no nodes. */
  readonly peer?: boolean;
  /** @internal A folder through which the nodes of other processes are paid, in place of a chain. */
  readonly lightningNetwork?: string;
  /** @internal Replays paid invoices in the order of native SQL, whatever the database is. */
  readonly replaysByCreation?: boolean;
}

/** The proxy's client ports and its admin port. */
export interface ProxyPorts {
  readonly grpcPort: number;
  readonly restPort: number;
  readonly adminPort: number;
}

/** The highest values of the numeric options. */
export const labLimits = {
  maxNodes: 50,
  maxMembers: 7,
  /** etcd's maximum lease TTL. */
  maxTtlSeconds: 9_000_000_000,
  maxPort: 65_535,
  maxSpeed: 1000,
  maxFeeRate: 10_000,
  maxSeed: 2 ** 32 - 1,
};
/** The default port of the page and the API. */
export const defaultWebPort = 5170;
/** The address that everything listens on by default. */
export const loopback = "127.0.0.1";
const requiredFieldsRule = is.matching('a channel such as "lnd:bob=1000000"', (value) => {
  const { from, to, capacity, pushed = 0 } = Object(value);
  const hasEnds = typeof from === "string" && typeof to === "string";
  const hasAmounts = [capacity, pushed].every((sat) => Number.isSafeInteger(sat) && sat >= 0);
  return typeof value === "string" || (hasEnds && hasAmounts);
});

/** Accepts a channel as text or as an object. */
export const channelRule: Rule = (value, name) => {
  requiredFieldsRule(value, name);
  const fee = is.integer(0, maxChannelFee);
  const optionalRules = { private: is.boolean, baseFeeMsat: fee, feeRatePpm: fee };
  for (const [field, rule] of Object.entries(optionalRules)) {
    const given = Object(value)[field];
    if (given !== undefined) rule(given, `${name}.${field}`);
  }
  return value;
};

const dsnList = is.list(is.string, '["postgres://lnd_1@localhost/lnd"]');

/** Accepts a port, or an object with a port for each name. */
const nodePortsRule: Rule = (value, name) => {
  if (typeof value !== "object" || value === null || Array.isArray(value))
    return is.port(value, name);
  const ports = Object.entries(value).map(([node, port]) => [
    node,
    is.port(port, `${name}: each port`),
  ]);
  return Object.fromEntries(ports);
};

/** Checks the type and range of each option, and converts durations to numbers. */
export const labOptionTable: OptionTable<LabOptions> = {
  real: is.matching(
    "the path of a folder, or false",
    (value) => value === false || typeof value === "string",
  ),
  nodes: is.integer(0, labLimits.maxNodes),
  ttl: (value, name) => is.integer(1, labLimits.maxTtlSeconds)(is.seconds(value, name), name),
  proxy: is.boolean,
  locked: is.boolean,
  clock: is.oneOf(["real", "virtual"]),
  speed: is.between(0, labLimits.maxSpeed),
  peers: is.list(is.string, '["bob"]'),
  channels: is.list(channelRule, '["lnd:bob=1000000"]'),
  network: is.string,
  empty: is.boolean,
  directPayments: is.boolean,
  mineEvery: is.milliseconds,
  feeRate: is.integer(1, labLimits.maxFeeRate),
  lag: is.integer(0, labLimits.maxSeed),
  lndVersion: is.string,
  lndFlags: is.list(is.string, '["--requireinterceptor"]'),
  acceptKeysend: is.boolean,
  acceptAmp: is.boolean,
  dir: is.string,
  fresh: is.boolean,
  seed: is.integer(0, labLimits.maxSeed),
  db: is.oneOf(["etcd", "postgres"]),
  postgres: (value, name) => (Array.isArray(value) ? dsnList : is.string)(value, name),
  fence: is.boolean,
  watchdog: is.boolean,
  handover: is.boolean,
  election: is.boolean,
  etcd: is.list(is.string, '["http://127.0.0.1:2379"]'),
  etcdUser: is.string,
  etcdInsecureSkipVerify: is.boolean,
  etcdMembers: is.integer(1, labLimits.maxMembers),
  namespace: is.string,
  listen: is.string,
  apiListen: is.string,
  etcdListen: is.string,
  port: is.port,
  rpcPort: nodePortsRule,
  restPort: nodePortsRule,
  etcdPort: is.port,
  proxyPorts: {
    grpcPort: is.required(is.port),
    restPort: is.required(is.port),
    adminPort: is.required(is.port),
  },
  bitcoind: is.boolean,
  bitcoindPort: is.port,
  bitcoindAuth: is.string,
  web: is.boolean,
  peer: is.boolean,
  lightningNetwork: is.string,
  replaysByCreation: is.boolean,
};

/** Returns the option for a flag of `up`, such as `rpcPort` for `rpc-port` and `web` for `no-web`. */
export function toOptionName(flag: string): keyof LabOptions | undefined {
  const names = Object.keys(labOptionTable) as (keyof LabOptions)[];
  return names.find((name) => toFlagName(name) === flag.replace(/^no-/, ""));
}

/** Adds the dashes that `--lnd-flag` lets users leave out. */
export function toLndFlag(text: string): string {
  return text.startsWith("-") ? text : `--${text}`;
}
