import { toNodeName } from "@leaderlab/cluster-core";
import { latestRelease, parseLndRelease, versionVariable } from "@leaderlab/lnd-node/release";
import { checkOptions } from "@leaderlab/options";
import { getPeerSlot, type LabManifest } from "../folder/lab-manifest.ts";
import { OptionError } from "../messages/lab-error.ts";
import { toFlagName } from "../messages/lab-message.ts";
import {
  type LabOptions,
  labOptionTable,
  loopback,
  toLndFlag,
  toOptionName,
} from "../options/lab-options.ts";
import { type LabSettings, resolveSettings } from "../options/lab-settings.ts";
import { findRefusedFlags } from "../options/lnd-flags.ts";
import { buildNetworkPlan, planNewNetwork } from "../options/network-plan.ts";
import {
  checkOwnPorts,
  findOwnPort,
  inheritOwnPorts,
  type PortOption,
  toPortKey,
} from "../options/own-ports.ts";
import { checkHandover } from "../options/watchdog-options.ts";
import type { PortRange } from "./lab-ports.ts";

/** The options that later starts inherit, until they are given again. */
const inheritedOptions = [
  "lndFlags",
  "acceptKeysend",
  "acceptAmp",
  "lndVersion",
  "lag",
  "mineEvery",
  "ttl",
  "etcdMembers",
  "proxy",
  "db",
  "fence",
  "watchdog",
  "handover",
  "bitcoindAuth",
  "seed",
] as const;

/** The options of a lab in a folder, and the part of them that is stored. */
export interface StoredOptions {
  readonly options: LabSettings;
  readonly settings: Pick<
    LabManifest,
    | "nodes"
    | "peers"
    | "channels"
    | "flags"
    | "defaultVersion"
    | "requiresChannels"
    | "ignoresPeerPorts"
  >;
}

/**
 * Combines the options with the stored lab, or with the defaults for a new one. Throws an
 * OptionError if they contradict each other.
 */
export function mergeStoredOptions(
  requested: LabSettings,
  stored: LabManifest | undefined,
): StoredOptions {
  const { given, defaults, isEmpty } = requested;
  const nodes = given.nodes ?? stored?.nodes ?? defaults.nodes;
  if (stored !== undefined) checkFixedOptions(given, stored);
  // An existing lab gains what the options name and it lacks.
  const plan = stored
    ? buildNetworkPlan(requested.network, nodes, isEmpty, stored.peers)
    : planNewNetwork(requested);
  const { peers, channels } = stored ?? plan;
  const allPeers = [...new Set([...peers, ...plan.peers])];
  checkOwnPorts(requested.ownPorts, listNames({ nodes, peers: allPeers }));
  const current = {
    ...given,
    ...(plan.mineEveryMs !== undefined && { mineEvery: plan.mineEveryMs }),
    ...(requested.proxy !== undefined && { proxy: true }),
  };
  const flags = mergeInheritedFlags(current, stored?.flags ?? {});
  // `leaderlab upgrade` sets the variable, to run a lab on other releases. The lab's default stays.
  const variable = process.env[versionVariable];
  const defaultVersion =
    stored?.defaultVersion ?? (parseLndRelease(variable ?? "") ?? latestRelease).version;
  const inherited = {
    ...(!variable && { lndVersion: defaultVersion }),
    ...parseInheritedFlags(flags),
  };
  const options = resolveSettings({ ...current, ...inherited, nodes }, defaults);
  if (nodes < 2) rejectClusterOptions(options);
  checkHandover(options.given);
  const ignoredLndFlags = stored
    ? findRefusedFlags(listStoredLndFlags(stored), given.dir ?? ".")
    : [];
  const network = { ...options.network, peers, channels };
  const directPayments = given.directPayments ?? (stored !== undefined && !stored.requiresChannels);
  return {
    options: {
      ...options,
      given,
      lndFlags: options.lndFlags.filter((flag) => !ignoredLndFlags.includes(flag)),
      ignoredLndFlags,
      network,
      ownPorts: [...requested.ownPorts, ...inheritOwnPorts(stored?.ports ?? {}, given)],
      isTransient: requested.isTransient,
      ...(stored && { requestedNetwork: plan }),
      directPayments,
    },
    settings: {
      nodes,
      peers,
      channels,
      flags,
      defaultVersion,
      requiresChannels: !directPayments,
      ...(stored === undefined && isEmpty && { ignoresPeerPorts: true }),
    },
  };
}

function listStoredLndFlags({ flags, nodeSettings = [] }: LabManifest): readonly string[] {
  const ownFlags = nodeSettings.flatMap((node) => node.flags ?? []);
  return [...(flags["lnd-flag"] ?? []).map(toLndFlag), ...ownFlags];
}

/** Throws an OptionError if an option differs from what only a new lab can choose. */
function checkFixedOptions(given: LabOptions, stored: LabManifest): void {
  const fixed = { nodes: stored.nodes, seed: parseInheritedFlags(stored.flags).seed };
  for (const name of ["nodes", "seed"] as const) {
    const value = fixed[name];
    if (given[name] === undefined || given[name] === value) continue;
    throw new OptionError(
      (spell) =>
        `the lab in ${given.dir} was created ${value === undefined ? `without ${spell(name)}` : `with ${spell(name, value)}`}, which cannot change. Leave it out, pass ${spell("fresh", true)} to delete the lab and start over, or choose another ${spell("dir")}.`,
    );
  }
}

function mergeInheritedFlags(
  given: LabOptions,
  stored: LabManifest["flags"],
): LabManifest["flags"] {
  // A switch has no flag that turns it off, so clearing lnd's flags clears these two with them.
  const isCleared = given.lndFlags?.length === 0 || given.lndFlags?.includes("");
  const options = { ...(isCleared && { acceptKeysend: false, acceptAmp: false }), ...given };
  const entries = inheritedOptions.map((name) => {
    const flag = toFlagName(name);
    const values = options[name] === undefined ? (stored[flag] ?? []) : formatFlag(options, name);
    return [flag, values] as const;
  });
  return Object.fromEntries(entries.filter(([, values]) => values.length > 0));
}

/** Returns an option as the values of its flag, which is how the manifest stores it. */
function formatFlag(given: LabOptions, name: keyof LabOptions): readonly string[] {
  const value = given[name] ?? false;
  if (value === false) return [];
  return name === "mineEvery" ? [`${value}ms`] : [value].flat().map(String);
}

function parseInheritedFlags(flags: LabManifest["flags"]): LabOptions {
  const entries = Object.entries(flags).map(([flag, values]) => {
    const last = values.at(-1);
    return [toOptionName(flag), flag === "lnd-flag" ? values : last === "true" || last];
  });
  return checkOptions("the stored lab", Object.fromEntries(entries), labOptionTable);
}

function rejectClusterOptions(settings: LabSettings): void {
  const { proxy, hasFence, hasWatchdog, etcdMembers, etcdListen } = settings;
  const options = {
    proxy: proxy !== undefined,
    fence: hasFence,
    watchdog: hasWatchdog,
    etcdMembers: etcdMembers > 1,
    etcdListen: etcdListen !== loopback,
  };
  const [name] = Object.entries(options).find(([, isUsed]) => isUsed) ?? [];
  if (name === undefined) return;
  throw new OptionError(
    (spell) =>
      `${spell(name)} needs a cluster, and this lab has neither etcd nor an election. Leave it out, or create the lab with ${spell("nodes", 2)} or more.`,
  );
}

/** Lists the names of a lab's nodes and then of its peers, which are also the folders under `nodes/`. */
export function listNames({
  nodes,
  peers,
}: Pick<LabManifest, "nodes" | "peers">): readonly string[] {
  return [...countTo(nodes).map(toNodeName), ...peers];
}

/** Lists the ports that a lab needs. */
export function listPortRanges(options: LabSettings, layout: PeerLayout): readonly PortRange[] {
  const { nodes, proxy, listen: host } = options;
  const proxyRange = { option: "proxyPorts", offsets: [0], host } as const;
  return [
    ...listNodePorts(options, layout),
    {
      name: "api",
      option: "port",
      first: options.webPort,
      offsets: [0],
      host: options.apiListen,
    },
    ...listBitcoindPort(options),
    ...(nodes < 2
      ? []
      : [
          {
            name: "etcd",
            option: "etcdPort" as const,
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

type PeerLayout = Pick<LabManifest, "peers" | "nodeSettings">;

/** Lists the ports of single nodes, and then the ranges of the others, which may have to avoid them. */
function listNodePorts(options: LabSettings, layout: PeerLayout): readonly PortRange[] {
  const { nodes, ownPorts, listen: host } = options;
  const positions = [
    ...countTo(nodes).map((index) => [toNodeName(index), index] as const),
    ...layout.peers.map((name) => [name, nodes + getPeerSlot(layout, name)] as const),
  ];
  const toRange = (name: string, option: PortOption) => {
    const others = positions.filter(([node]) => findOwnPort(ownPorts, option, node) === undefined);
    return { name, option, first: options[option], offsets: others.map(([, at]) => at), host };
  };
  return [
    ...ownPorts.map((own) => {
      const isUsed = positions.some(([node]) => node === own.node);
      const { option, node, port: first } = own;
      return { name: toPortKey(own), option, node, first, offsets: isUsed ? [0] : [], host };
    }),
    toRange("rpc", "rpcPort"),
    toRange("rest", "restPort"),
  ];
}

const countTo = (length: number) => Array.from({ length }, (_, index) => index);

function listBitcoindPort({
  bitcoindPort: first,
  rpcPort,
  given,
  listen: host,
}: LabSettings): readonly PortRange[] {
  if (first === undefined) return [];
  // If the nodes may move to free ports, so may bitcoind, unless it has its own option.
  const option = rpcPort === 0 && given.bitcoindPort === undefined ? "rpcPort" : "bitcoindPort";
  return [{ name: "bitcoind", option, first, offsets: [0], host }];
}

/** Applies the ports that were chosen for the ranges of `listPortRanges`. */
export function withPorts(options: LabSettings, ports: LabManifest["ports"]): LabSettings {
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
    ownPorts: options.ownPorts.map((own) => ({ ...own, port: ports[toPortKey(own)] ?? own.port })),
    webPort: api,
    etcdPort: etcd,
    bitcoindPort: options.bitcoindPort === undefined ? undefined : bitcoind,
    proxy: options.proxy && { grpcPort: proxyGrpc, restPort: proxyRest, adminPort: proxyAdmin },
  };
}
