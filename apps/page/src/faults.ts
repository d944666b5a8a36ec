import type { FaultSpec } from "@leaderlab/cluster-faults";
import type { DisplayedState } from "./view/node-view.ts";

/** A fault that the page offers. */
interface FaultDefinition {
  /** Its menu label. */
  readonly caption: string;
  /** Its numeric parameter. Links omit the value if it is the default. */
  readonly amount?: { readonly unit: string; readonly defaultValue: number };
  /** Builds the fault for a link. Absent if it only applies to etcd itself. */
  readonly onLink?: (link: string, amount: number) => FaultSpec;
  /** Builds the fault for etcd itself. */
  readonly onEtcd?: (amount: number) => FaultSpec;
  /** Whether it only applies to links that lead to etcd. */
  readonly needsEtcd?: boolean;
}

const faultDefinitions = {
  cut: {
    caption: "Partition (drop all traffic)",
    onLink: (link) => ({ kind: "blackhole", link }),
    onEtcd: () => ({ kind: "etcdDown" }),
  },
  reset: { caption: "Reset connections", onLink: (link) => ({ kind: "reset", link }) },
  slow: {
    caption: "Add latency",
    amount: { unit: "ms", defaultValue: 2000 },
    onLink: (link, latencyMs) => ({ kind: "latency", link, latencyMs }),
    onEtcd: (delayMs) => ({ kind: "rpcDelay", method: "*", delayMs }),
  },
  narrow: {
    caption: "Limit bandwidth",
    amount: { unit: "bytes/s", defaultValue: 1000 },
    onLink: (link, bytesPerSecond) => ({ kind: "bandwidth", link, bytesPerSecond }),
  },
  mute: {
    caption: "Drop keep-alives",
    needsEtcd: true,
    onLink: (link) => ({ kind: "dropKeepAlives", link }),
  },
  deaf: {
    caption: "Drop watch events",
    needsEtcd: true,
    onLink: (link) => ({ kind: "dropWatchEvents", link }),
  },
  refuse: {
    caption: "Reject transactions",
    onEtcd: () => ({ kind: "rpcError", method: "Txn", code: "UNAVAILABLE" }),
  },
} as const satisfies Readonly<Record<string, FaultDefinition>>;

/** The name of a fault type, as used in URLs. */
export type FaultType = keyof typeof faultDefinitions;

/** All fault types, in menu order. */
export const faultTypes = Object.keys(faultDefinitions) as readonly FaultType[];

/** Returns the definition of a fault type. */
export function getFaultDefinition(type: FaultType): FaultDefinition {
  return faultDefinitions[type];
}

/** Whether a string names a fault type. */
export function isFaultType(type: string): type is FaultType {
  return Object.hasOwn(faultDefinitions, type);
}

/**
 * Builds a fault. `on` is its target: a link or `etcd`, optionally followed by an amount, as in
 * `lnd-1:etcd.500`. Returns undefined if the fault does not apply to that target.
 */
export function buildFault(type: FaultType, on: string): FaultSpec | undefined {
  const [, target = on, amountText] = /^(.*?)(?:\.(\d+))?$/.exec(on) ?? [];
  const { amount, onLink, onEtcd, needsEtcd } = getFaultDefinition(type);
  if (amountText !== undefined && amount === undefined) return undefined;
  const value = amountText === undefined ? (amount?.defaultValue ?? 0) : Number(amountText);
  if (target === "etcd") return onEtcd?.(value);
  if (needsEtcd && !target.endsWith(":etcd")) return undefined;
  return onLink?.(target, value);
}

/**
 * Returns the ID by which a fault is healed: `lnd-1:etcd` for a partition, `slow.lnd-1:etcd` for
 * other types.
 */
export function formatFaultId(type: FaultType, on: string): string {
  return type === "cut" ? on : `${type}.${on}`;
}

/** Returns the ID of an active fault, or undefined if the page does not offer that kind. */
export function getFaultId(spec: FaultSpec): string | undefined {
  const target = "link" in spec ? spec.link : "etcd";
  for (const type of faultTypes) {
    const withDefaults = buildFault(type, target);
    if (withDefaults?.kind !== spec.kind) continue;
    const amount = getAmount(spec);
    const isDefault = amount === undefined || amount === getAmount(withDefaults);
    return formatFaultId(type, isDefault ? target : `${target}.${amount}`);
  }
  return undefined;
}

function getAmount(spec: FaultSpec): number | undefined {
  if (spec.kind === "latency") return spec.latencyMs;
  if (spec.kind === "rpcDelay") return spec.delayMs;
  return spec.kind === "bandwidth" ? spec.bytesPerSecond : undefined;
}

/**
 * Lists the targets for a fault type. `*:etcd` means every node's link to etcd, and `*:etcd-2`
 * every link between that member and its peers.
 */
export function listFaultTargets(
  type: FaultType,
  { nodes, members, proxyTarget, programs = [], isStandalone, postgresStatus }: DisplayedState,
): readonly string[] {
  const names = nodes.map(({ name }) => name);
  const peers = members.map(({ name }) => name);
  const hasOwnPostgres = postgresStatus !== undefined && postgresStatus !== "external";
  const targets = [
    ...[...names, ...programs].map((name) => `${name}:etcd`),
    "*:etcd",
    ...(hasOwnPostgres ? names.map((name) => `${name}:postgres`) : []),
    ...(proxyTarget === undefined ? [] : names.map((name) => `proxy:${name}`)),
    ...names.map((name) => `client:${name}`),
    ...peers.map((name) => `*:${name}`),
    ...peers.flatMap((name, index) => peers.slice(index + 1).map((other) => `${name}:${other}`)),
    "etcd",
  ];
  return targets
    .filter((target) => !isStandalone || !target.endsWith("etcd"))
    .filter((target) => buildFault(type, target) !== undefined);
}
