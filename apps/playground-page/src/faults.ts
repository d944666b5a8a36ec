import type { ClusterState, FaultSpec } from "@leaderlab/cluster/state";

/** What a person can break on the page, by its word in links. */
interface Breakable {
  /** Its line in the menu. */
  readonly words: string;
  /** The number that it needs; a link leaves the usual one out. */
  readonly amount?: { readonly unit: string; readonly usual: number };
  /** The fault on a link; absent when it is one of etcd alone. */
  readonly onLink?: (link: string, amount: number) => FaultSpec;
  /** The fault of etcd itself. */
  readonly onEtcd?: (amount: number) => FaultSpec;
  /** Only links to etcd carry what gets lost. */
  readonly needsEtcd?: boolean;
}

const breakables = {
  cut: {
    words: "Nothing passes",
    onLink: (link) => ({ kind: "blackhole", link }),
    onEtcd: () => ({ kind: "etcdDown" }),
  },
  reset: { words: "Connections are reset", onLink: (link) => ({ kind: "reset", link }) },
  slow: {
    words: "Everything is late",
    amount: { unit: "ms", usual: 2000 },
    onLink: (link, latencyMs) => ({ kind: "latency", link, latencyMs }),
    onEtcd: (delayMs) => ({ kind: "rpcDelay", method: "*", delayMs }),
  },
  narrow: {
    words: "Few bytes pass",
    amount: { unit: "bytes/s", usual: 1000 },
    onLink: (link, bytesPerSecond) => ({ kind: "bandwidth", link, bytesPerSecond }),
  },
  mute: {
    words: "Keep-alives get lost",
    needsEtcd: true,
    onLink: (link) => ({ kind: "dropKeepAlives", link }),
  },
  deaf: {
    words: "Watch events get lost",
    needsEtcd: true,
    onLink: (link) => ({ kind: "dropWatchEvents", link }),
  },
  refuse: {
    words: "etcd refuses transactions",
    onEtcd: () => ({ kind: "rpcError", method: "Txn", code: "UNAVAILABLE" }),
  },
} as const satisfies Readonly<Record<string, Breakable>>;

/** A word for something that can be broken. */
export type FaultWord = keyof typeof breakables;

/** Every such word, in the order of the menu. */
export const faultWords = Object.keys(breakables) as readonly FaultWord[];

/** What a word means. */
export function breakable(word: FaultWord): Breakable {
  return breakables[word];
}

/** Whether a word names something that can be broken. */
export function isFaultWord(word: string): word is FaultWord {
  return Object.hasOwn(breakables, word);
}

/**
 * The fault that a word means. `on` is a link or `etcd`, and may end with an amount: `lnd-1:etcd.500`. Undefined when
 * this cannot happen there.
 */
export function faultOf(word: FaultWord, on: string): FaultSpec | undefined {
  const [, place = on, number] = /^(.*?)(?:\.(\d+))?$/.exec(on) ?? [];
  const { amount, onLink, onEtcd, needsEtcd } = breakable(word);
  if (number !== undefined && amount === undefined) return undefined;
  const value = number === undefined ? (amount?.usual ?? 0) : Number(number);
  if (place === "etcd") return onEtcd?.(value);
  if (needsEtcd && !place.endsWith(":etcd")) return undefined;
  return onLink?.(place, value);
}

/** The name under which a fault is undone: `lnd-1:etcd` for a cut, `slow.lnd-1:etcd` for another. */
export function nameOfFault(word: FaultWord, on: string): string {
  return word === "cut" ? on : `${word}.${on}`;
}

/** The name of a fault that is active somewhere; undefined for one that the page does not make. */
export function nameOfSpec(spec: FaultSpec): string | undefined {
  const place = "link" in spec ? spec.link : "etcd";
  for (const word of faultWords) {
    const usual = faultOf(word, place);
    if (usual?.kind !== spec.kind) continue;
    const amount = amountOf(spec);
    const isUsual = amount === undefined || amount === amountOf(usual);
    return nameOfFault(word, isUsual ? place : `${place}.${amount}`);
  }
  return undefined;
}

function amountOf(spec: FaultSpec): number | undefined {
  if (spec.kind === "latency") return spec.latencyMs;
  if (spec.kind === "rpcDelay") return spec.delayMs;
  return spec.kind === "bandwidth" ? spec.bytesPerSecond : undefined;
}

/**
 * Where something can be broken in a cluster; `*:etcd` is every node's link to etcd, and `*:etcd-2` every link between
 * that member and the others.
 */
export function placesOf(
  word: FaultWord,
  { nodes, members, proxyTarget }: ClusterState,
): readonly string[] {
  const names = nodes.map(({ name }) => name);
  const peers = members.map(({ name }) => name);
  const all = [
    ...names.map((name) => `${name}:etcd`),
    "*:etcd",
    ...(proxyTarget === undefined ? [] : names.map((name) => `proxy:${name}`)),
    ...names.map((name) => `client:${name}`),
    ...peers.map((name) => `*:${name}`),
    ...peers.flatMap((name, index) => peers.slice(index + 1).map((other) => `${name}:${other}`)),
    "etcd",
  ];
  return all.filter((place) => faultOf(word, place) !== undefined);
}
