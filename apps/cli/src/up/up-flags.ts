import { defaultBitcoindPort } from "@leaderlab/lab/folder";
import {
  defaultTtlSeconds,
  defaultWebPort,
  labDefaults,
  labLimits,
  loopback,
  type ProxyPorts,
  usualPorts,
} from "@leaderlab/lab/options";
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
import { UsageError } from "../command-line/usage-error.ts";
import { versionFlag } from "../lnd/version-flag.ts";

const { maxFeeRate, maxMembers, maxNodes, maxPort, maxSeed, maxSpeed, maxTtlSeconds } = labLimits;

/** The flags of `leaderlab up`. */
export const upFlags = {
  dir: flag({
    placeholder: "FOLDER",
    help: "Keeps the lab in this folder, so that it survives restarts, and writes .env and lab.json there. A new lab has one funded node with a channel to alice, unless other flags describe the network.",
    read: anyString,
  }),
  fresh: toggle(
    "With --dir: deletes the stored lab and creates a new one. Other files in the folder stay.",
  ),
  empty: toggle(
    "Starts a new lab like a new regtest network, for set-up scripts: at height 0, without funds or channels. A stored lab stays as it is.",
  ),
  detach: toggle(
    "Runs the lab in the background, and returns when it is ready. `leaderlab down` stops it.",
    "d",
  ),
  nodes: flag({
    placeholder: "N",
    help: `The number of nodes, from 0 to ${maxNodes}. With --dir, a new lab has 1 unless you pass this flag, and has an etcd only with 2 or more.`,
    initial: String(labDefaults.playground.nodes),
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
  listen: flag({
    placeholder: "ADDRESS",
    help: "The IP address of the nodes, the peers, the proxy and bitcoind, such as 0.0.0.0 for containers and phones. It is added to the certificates.",
    initial: loopback,
    read: anyString,
  }),
  "api-listen": flag({
    placeholder: "ADDRESS",
    help: "The IP address of the page and the API. They have no authentication, and reveal the macaroons.",
    initial: loopback,
    read: anyString,
  }),
  "etcd-listen": flag({
    placeholder: "ADDRESS",
    help: "The IP address of the in-memory etcd, which has no authentication.",
    initial: loopback,
    read: anyString,
  }),
  port: flag({
    placeholder: "P",
    help: `The port of the page and the API. For this and the other port flags, 0 picks a free port. Default: ${defaultWebPort}.`,
    read: port,
  }),
  "bitcoind-port": flag({
    placeholder: "P",
    help: `Serves bitcoind's JSON-RPC for the lab's chain on this port. Default: a free one, or ${defaultBitcoindPort} with --dir unless you pass --rpc-port.`,
    read: port,
  }),
  "bitcoind-auth": flag({
    placeholder: "USER:PASSWORD",
    help: "The credentials of the JSON-RPC. Default: the random password in .env, or leaderlab:leaderlab with --bitcoind-port and no --dir.",
    read: anyString,
  }),
  "no-bitcoind": toggle("Do not serve bitcoind's JSON-RPC."),
  "fee-rate": flag({
    placeholder: "N",
    help: "The fee estimate in sat/vbyte. lnd with bitcoind on regtest estimates 25. Default: 1, or what a stored lab last had.",
    read: integerBetween(1, maxFeeRate),
  }),
  "etcd-port": flag({
    placeholder: "P",
    help: "The port of the in-memory etcd.",
    initial: String(usualPorts.etcdPort),
    read: port,
  }),
  "etcd-members": flag({
    placeholder: "N",
    help: `The number of members of the in-memory etcd, from 1 to ${maxMembers}, on consecutive ports. The members elect their own Raft leader, and each node connects to one of them.`,
    initial: "1",
    // This is the flag's name in `leaderlab etcd`.
    aliases: ["members"],
    read: integerBetween(1, maxMembers),
  }),
  "rest-port": flag({
    placeholder: "P",
    help: "The first node's REST port; the others use the next ones.",
    initial: String(usualPorts.restPort),
    read: port,
  }),
  "rpc-port": flag({
    placeholder: "P",
    help: "The first node's gRPC port; the others use the next ones.",
    initial: String(usualPorts.rpcPort),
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
    help: "Adds further peers with these names. A stored lab gains those that it lacks.",
    initial: "",
    read: (text) => (text === "" ? [] : text.split(",")),
  }),
  channel: repeatedFlag({
    placeholder: "FROM:TO=SAT",
    help: "Opens a channel at startup; the name lnd stands for the cluster. FROM:TO=SAT,PUSHED pushes part of the capacity to the other side.",
    read: anyString,
  }),
  "direct-payments": toggle(
    "Lets nodes pay each other any amount until the lab has a channel. That is the default with --peer, and in a lab without --dir or --bitcoind-port. A stored lab remembers it.",
  ),
  "mine-every": flag({
    placeholder: "DURATION",
    help: "Mines a block at this interval; 0 turns that off. Default: only with leaderlab mine.",
    read: duration,
  }),
  network: flag({
    placeholder: "FILE",
    help: "Reads peers, channels and mineEvery from a YAML file.",
    read: anyString,
  }),
  "accept-keysend": toggle("Every node and peer accepts keysend payments."),
  "accept-amp": toggle("Every node and peer accepts AMP payments without an invoice."),
  lag: flag({
    placeholder: "SEED",
    help: "Makes balances, chain sync and gossip lag as on a real network. 0, the default, turns it off.",
    read: integerBetween(0, maxSeed),
  }),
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
    read: anyString,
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

function readSpeed(text: string): number {
  const speed = Number(text);
  if (/^\d+(\.\d+)?$/.test(text) && speed <= maxSpeed) return speed;
  throw new UsageError(`--speed takes a number from 0 to ${maxSpeed}, not "${text}"`);
}
