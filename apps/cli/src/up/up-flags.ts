import { defaultBitcoindPort } from "@leaderlab/lab-core/folder";
import {
  defaultTtlSeconds,
  defaultWebPort,
  labDefaults,
  labLimits,
  loopback,
  type ProxyPorts,
  usualPorts,
} from "@leaderlab/lab-core/options";
import { latestRelease, realVariable, versionChoices } from "@leaderlab/lnd-node/release";
import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { etcdUrlsFlag, etcdUserFlag } from "../command-line/etcd-user.ts";
import {
  anyString,
  choice,
  duration,
  flag,
  integerBetween,
  port,
  repeatedFlag,
  secondsBetween,
  toggle,
} from "../command-line/flag.ts";
import { nodePortsFlag } from "./node-ports-flag.ts";

const { maxFeeRate, maxMembers, maxNodes, maxPort, maxSeed, maxSpeed, maxTtlSeconds } = labLimits;

/** The flags of `leaderlab up`. */
export const upFlags = {
  dir: flag({
    placeholder: "FOLDER",
    help: "Store the lab here, with .env and lab.json.",
    read: anyString,
  }),
  real: flag({
    placeholder: "FOLDER",
    help: `Run one real node and real peers on regtest, with the lnd and btcd in this folder. Default: $${realVariable}, or else simulated nodes.`,
    read(text) {
      // An unset shell variable must not turn a test on real lnd into a simulated one.
      if (text !== "") return text;
      throw new UsageError(
        "--real takes the folder that has lnd and btcd, such as --real ~/lnd-0.22",
      );
    },
  }),
  fresh: toggle("With --dir: delete the stored lab and start over. Other files stay."),
  seed: flag({
    placeholder: "N",
    help: "Derive each node's public key, macaroons and certificate from N and its name, so that every new lab has the same ones. Default: random ones.",
    read: integerBetween(0, maxSeed),
  }),
  empty: toggle(
    "Start a new lab at height 0, without funds or channels, for regtest setup scripts. Stored labs are unaffected.",
  ),
  detach: toggle("Run in the background, and return once ready. `leaderlab down` stops it.", "d"),
  locked: toggle(
    'Make your node wait for its password, "leaderlab", after every start and failover. The lab is funded as usual.',
  ),
  nodes: flag({
    placeholder: "N",
    help: `The number of nodes, from 0 to ${maxNodes}. A new --dir lab defaults to 1, and has etcd only with 2 or more.`,
    initial: String(labDefaults.temporary.nodes),
    read: integerBetween(0, maxNodes),
  }),
  ttl: flag({
    placeholder: "DURATION",
    help: "The election's session TTL; lnd's own is 90s, and etcd grants at least 2s.",
    initial: `${defaultTtlSeconds}s`,
    read: secondsBetween(1, maxTtlSeconds),
  }),
  speed: flag({
    placeholder: "X",
    help: "The clock's speed, from 0 (paused) to 1000 times real time. Not with --etcd, whose leases run in real time.",
    initial: "1",
    read: readSpeed,
  }),
  etcd: etcdUrlsFlag("Use an external etcd. Repeat to spread the nodes across members."),
  "etcd-user": etcdUserFlag,
  "etcd-insecure-skip-verify": toggle("Do not verify etcd's TLS certificate."),
  db: choice({
    placeholder: "BACKEND",
    help: "etcd or postgres: where the nodes store their state. The election always uses etcd. Default: etcd, or the folder with --dir, or postgres with lnd's --db.use-native-sql. A stored lab can only have postgres, and remembers it.",
    names: ["etcd", "postgres"],
  }),
  fence: toggle(
    "The database serves only the node that opened it last, like Postgres with the fence. A stored lab remembers it.",
  ),
  watchdog: toggle(
    "Kill a node when it loses its election key, or just before its lease can expire. --ttl is then at least 10s. A stored lab remembers it.",
  ),
  handover: toggle(
    "The watchdog revokes a node's lease once lnd has exited. Needs --watchdog and --fence. A stored lab remembers it.",
  ),
  postgres: repeatedFlag({
    placeholder: "DSN",
    help: "Use an external Postgres, not the in-memory one; implies --db postgres. Repeat to give each node its own login to the same database. Put the password into PGPASSWORD or ~/.pgpass, because the process list shows a DSN.",
    read: anyString,
  }),
  "no-election": toggle("With postgres: no election, so all nodes write to one database at once."),
  namespace: flag({
    placeholder: "NS",
    help: "lnd's --db.etcd.namespace. Default: none.",
    initial: "",
    read: anyString,
  }),
  listen: flag({
    placeholder: "ADDRESS",
    help: "The IP address of the nodes, peers, proxy and bitcoind, such as 0.0.0.0 for containers and phones. It is added to the certificates.",
    initial: loopback,
    read: anyString,
  }),
  "api-listen": flag({
    placeholder: "ADDRESS",
    help: "The IP address of the web UI and the API, which reveal the macaroons without authentication.",
    initial: loopback,
    read: anyString,
  }),
  "etcd-listen": flag({
    placeholder: "ADDRESS",
    help: "The IP address of the unauthenticated in-memory etcd.",
    initial: loopback,
    read: anyString,
  }),
  port: flag({
    placeholder: "P",
    help: `The port of the web UI and the API. In every port flag, 0 picks a free port. Default: ${defaultWebPort}.`,
    read: port,
  }),
  "bitcoind-port": flag({
    placeholder: "P",
    help: `bitcoind's JSON-RPC port. Default: a free one, or ${defaultBitcoindPort} with --dir and no --rpc-port.`,
    read: port,
  }),
  "bitcoind-auth": flag({
    placeholder: "USER:PASSWORD",
    help: "bitcoind's JSON-RPC credentials. Default: the random password in .env.",
    read: anyString,
  }),
  "no-bitcoind": toggle("Disable bitcoind's JSON-RPC."),
  "fee-rate": flag({
    placeholder: "N",
    help: "The fee estimate in sat/vbyte. lnd with bitcoind on regtest estimates 25. Default: 1, or the stored lab's.",
    read: integerBetween(1, maxFeeRate),
  }),
  "etcd-port": flag({
    placeholder: "P",
    help: "The in-memory etcd's port.",
    initial: String(usualPorts.etcdPort),
    read: port,
  }),
  "etcd-members": flag({
    placeholder: "N",
    help: `The in-memory etcd's members, from 1 to ${maxMembers}, on consecutive ports. They elect a Raft leader; each node connects to one.`,
    initial: "1",
    // This is the flag's name in `leaderlab etcd`.
    read: integerBetween(1, maxMembers),
  }),
  "rest-port": nodePortsFlag("REST", usualPorts.restPort),
  "rpc-port": nodePortsFlag("gRPC", usualPorts.rpcPort),
  proxy: toggle(
    "Add a proxy to the leader: gRPC on 11009, REST on 8090, and /leader, /ready, /metrics and grpc.health.v1 on 9110.",
  ),
  "proxy-ports": flag({
    placeholder: "GRPC,REST,ADMIN",
    help: "The proxy's ports; implies --proxy.",
    read: readProxyPorts,
  }),
  peer: toggle(
    "Add alice, even with --peers, --nodes 0 or --lightning-network. Other new labs have her already.",
  ),
  peers: flag({
    placeholder: "NAME,…",
    help: "The peers of a new lab, in place of alice and her channel. A stored lab gains those that it lacks.",
    initial: "",
    read: (text) => (text === "" ? [] : text.split(",")),
  }),
  channel: repeatedFlag({
    placeholder: "FROM:TO=SAT",
    help: "Open a channel at startup; lnd means the cluster. FROM:TO=SAT,PUSHED gives TO part of the capacity.",
    read: anyString,
  }),
  "direct-payments": toggle(
    "Let nodes pay each other any amount until a channel opens. A new lab then has no default channel. A stored lab remembers it.",
  ),
  "mine-every": flag({
    placeholder: "DURATION",
    help: "Mine a block at this interval. Default: 0 (off).",
    read: duration,
  }),
  network: flag({
    placeholder: "FILE",
    help: "Read peers, channels and mineEvery from a YAML file.",
    read: anyString,
  }),
  "accept-keysend": toggle("Nodes and peers accept keysend payments."),
  "accept-amp": toggle("Nodes and peers accept spontaneous AMP payments."),
  lag: flag({
    placeholder: "SEED",
    help: "Make payments take time, and balances, chain sync and gossip lag realistically. Default: 0 (off).",
    read: integerBetween(0, maxSeed),
  }),
  "lnd-version": flag({
    placeholder: "VERSION",
    help: `Every node's and peer's lnd version, by default ${latestRelease.version}: ${versionChoices}. A minor version, such as 0.21, means its latest patch. With --real, the version that the program must have.`,
    // The lab checks it, because a real lnd may have a release that leaderlab does not know.
    read: anyString,
  }),
  "lnd-flag": repeatedFlag({
    placeholder: "FLAG",
    help: "An lnd flag for every node and peer, such as --lnd-flag=--requireinterceptor.",
    read: anyString,
  }),
  "lightning-network": flag({
    placeholder: "FOLDER",
    help: "Exchange payments with other processes' nodes that have --sim.lightning-network=FOLDER.",
    initial: "",
    read: anyString,
  }),
  "no-web": toggle("Serve the API without the web UI. Lab commands still work."),
  verbose: toggle(
    "Also print the URLs of the course and bitcoind, the log folder, the TTL and every startup event.",
  ),
  json: toggle("Print the output as one JSON object per line."),
  timeline: flag({
    placeholder: "FILE",
    help: "Stream a header and the timeline as JSON lines, overwriting FILE.",
    read: anyString,
  }),
};

function readProxyPorts(text: string): ProxyPorts {
  const [grpcPort, restPort, adminPort, ...extra] = text.split(",").map((item) => {
    if (/^\d{1,5}$/.test(item) && Number(item) <= maxPort) return Number(item);
    throw new UsageError(
      `--proxy-ports takes GRPC,REST,ADMIN, such as 0,0,0, not ${quoteInput(text)}. A port is at most ${maxPort}.`,
    );
  });
  if (grpcPort !== undefined && restPort !== undefined && adminPort !== undefined) {
    if (extra.length === 0) return { grpcPort, restPort, adminPort };
  }
  throw new UsageError(`--proxy-ports takes three ports: GRPC,REST,ADMIN, not ${quoteInput(text)}`);
}

function readSpeed(text: string): number {
  const speed = Number(text);
  if (/^\d+(\.\d+)?$/.test(text) && speed <= maxSpeed) return speed;
  throw new UsageError(`--speed takes a number from 0 to ${maxSpeed}, not ${quoteInput(text)}`);
}
