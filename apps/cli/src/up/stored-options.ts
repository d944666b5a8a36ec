import type { NetworkPlan } from "@leaderlab/cluster";
import { clusterName } from "@leaderlab/lnd-sim";
import { readFlagValues } from "../command-line/command-line.ts";
import { InputError } from "../command-line/usage-error.ts";
import type { LabManifest } from "../lab-folder/lab-manifest.ts";
import type { PortRange } from "./lab-ports.ts";
import { buildNetworkPlan } from "./network-plan.ts";
import { defaultWebPort, loopback } from "./up-flags.ts";
import { type UpOptions, upCommandLine } from "./up-options.ts";

/** The flags that describe the network. An existing lab gains what they name and it lacks. */
const networkFlags = ["peer", "peers", "channel", "network"];
/** The flags that later starts inherit. Passing any flag of a group replaces the whole group. */
const inheritedFlags = [
  ["lnd-flag", "accept-keysend", "accept-amp"],
  ["lnd-version"],
  ["lag"],
  ["mine-every"],
  ["ttl"],
  ["etcd-members"],
  ["proxy"],
  ["bitcoind-auth"],
];

/** The network of a new lab without network flags: one channel with half its capacity on each side. */
const defaultPlan: NetworkPlan = {
  peers: ["alice"],
  channels: [{ from: clusterName, to: "alice", capacity: 10_000_000, pushed: 5_000_000 }],
  mineEveryMs: undefined,
};

/** The options of a lab in a folder, and the part of them that is stored. */
export interface StoredOptions {
  readonly options: UpOptions;
  readonly settings: Pick<
    LabManifest,
    "nodes" | "peers" | "channels" | "flags" | "requiresChannels" | "ignoresPeerPorts"
  >;
}

/**
 * Combines the command line with the stored lab, or with the defaults for a new one. Throws an
 * InputError if they contradict each other.
 */
export function mergeStoredOptions(
  given: UpOptions,
  stored: LabManifest | undefined,
): StoredOptions {
  const { givenFlags } = given;
  const nodes = givenFlags.has("nodes") ? given.nodes : (stored?.nodes ?? 1);
  if (stored !== undefined && nodes !== stored.nodes) {
    throw new InputError(
      `the lab in ${given.dir} was created with --nodes ${stored.nodes}, which cannot change. Leave the flag out, pass --fresh to delete the lab and start over, or choose another --dir.`,
    );
  }
  const hasPlan = networkFlags.some((name) => givenFlags.has(name));
  const plan = hasPlan
    ? buildNetworkPlan(given.network, nodes, given.isEmpty, stored?.peers)
    : undefined;
  const { peers, channels } = stored ??
    plan ?? { ...defaultPlan, ...(given.isEmpty && { channels: [] }) };
  if (nodes === 0 && stored === undefined && (plan?.peers.length ?? 0) === 0) {
    throw new InputError("--nodes 0 leaves the lab empty. Add peers, such as --peers alice,bob.");
  }
  const current = new Map(givenFlags);
  if (plan?.mineEveryMs !== undefined) current.set("mine-every", [`${plan.mineEveryMs}ms`]);
  if (given.proxy !== undefined) current.set("proxy", ["true"]);
  const flags = mergeInheritedFlags(current, stored?.flags ?? {});
  const merged = new Map([...current, ...Object.entries(flags)]);
  for (const name of networkFlags) merged.delete(name);
  merged.set("nodes", [String(nodes)]);
  const options = readFlagValues(upCommandLine, merged);
  if (nodes < 2) rejectClusterFlags(options);
  const network = { ...options.network, peers, channels };
  // Only a lab that was created with --empty ignores peer ports, and --peer does not change its payments.
  const isRequested = stored?.ignoresPeerPorts
    ? !givenFlags.has("direct-payments")
    : given.requiresChannels;
  const requiresChannels =
    isRequested && (stored === undefined || stored.requiresChannels === true);
  return {
    options: {
      ...options,
      givenFlags,
      network,
      isTransient: given.isTransient,
      ...(stored && plan && { requestedNetwork: plan }),
      requiresChannels,
    },
    settings: {
      nodes,
      peers,
      channels,
      flags,
      // --peer changes the payments of an existing lab for one start, and --direct-payments for good.
      requiresChannels: stored
        ? stored.requiresChannels === true && !givenFlags.has("direct-payments")
        : requiresChannels,
      ...(stored === undefined && given.isEmpty && { ignoresPeerPorts: true }),
    },
  };
}

function mergeInheritedFlags(
  given: UpOptions["givenFlags"],
  stored: LabManifest["flags"],
): LabManifest["flags"] {
  const entries = inheritedFlags.flatMap((group) => {
    const isGiven = group.some((name) => given.has(name));
    return group.map((name) => [name, (isGiven ? given.get(name) : stored[name]) ?? []] as const);
  });
  return Object.fromEntries(entries.filter(([, values]) => values.length > 0));
}

function rejectClusterFlags({ proxy, etcdMembers, etcdListen }: UpOptions): void {
  const flags = {
    proxy: proxy !== undefined,
    "etcd-members": etcdMembers > 1,
    "etcd-listen": etcdListen !== loopback,
  };
  const [name] = Object.entries(flags).find(([, isUsed]) => isUsed) ?? [];
  if (name === undefined) return;
  throw new InputError(
    `--${name} needs a cluster, and a lab with --dir has neither etcd nor an election unless it is created with --nodes 2 or more.`,
  );
}

/** Lists the ports that a lab needs. `slots` are those of its peers. */
export function listPortRanges(options: UpOptions, slots: readonly number[]): readonly PortRange[] {
  const { nodes, proxy, listen: host } = options;
  const offsets = [...countTo(nodes), ...slots.map((slot) => nodes + slot)];
  const proxyRange = { flag: "proxy-ports", offsets: [0], host };
  return [
    { name: "rpc", flag: "rpc-port", first: options.rpcPort, offsets, host },
    { name: "rest", flag: "rest-port", first: options.restPort, offsets, host },
    {
      name: "api",
      flag: "port",
      first: options.webPort ?? defaultWebPort,
      offsets: [0],
      host: options.apiListen,
    },
    ...listBitcoindPort(options),
    ...(nodes < 2
      ? []
      : [
          {
            name: "etcd",
            flag: "etcd-port",
            first: options.etcdPort,
            offsets: countTo(options.etcdMembers),
            host: options.etcdListen,
          },
        ]),
    ...(proxy === undefined
      ? []
      : [
          { ...proxyRange, name: "proxyGrpc", first: proxy.grpcPort },
          { ...proxyRange, name: "proxyRest", first: proxy.restPort },
          { ...proxyRange, name: "proxyAdmin", first: proxy.adminPort, host: loopback },
        ]),
  ];
}

const countTo = (length: number) => Array.from({ length }, (_, index) => index);

function listBitcoindPort({
  bitcoindPort: first,
  rpcPort,
  givenFlags,
  listen: host,
}: UpOptions): readonly PortRange[] {
  if (first === undefined) return [];
  // If the nodes may move to free ports, so may bitcoind, unless it has its own flag.
  const flag = rpcPort === 0 && !givenFlags.has("bitcoind-port") ? "rpc-port" : "bitcoind-port";
  return [{ name: "bitcoind", flag, first, offsets: [0], host }];
}

/** Applies the ports that were chosen for the ranges of `listPortRanges`. */
export function withPorts(options: UpOptions, ports: LabManifest["ports"]): UpOptions {
  const {
    rpc = 0,
    rest = 0,
    api = 0,
    etcd = 0,
    bitcoind = 0,
    proxyGrpc = 0,
    proxyRest = 0,
    proxyAdmin = 0,
  } = ports;
  return {
    ...options,
    rpcPort: rpc,
    restPort: rest,
    webPort: api,
    etcdPort: etcd,
    bitcoindPort: options.bitcoindPort === undefined ? undefined : bitcoind,
    proxy: options.proxy && { grpcPort: proxyGrpc, restPort: proxyRest, adminPort: proxyAdmin },
  };
}
