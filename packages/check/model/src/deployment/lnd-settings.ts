import type { Notice, Position } from "../findings/finding.ts";
import type { AffectedReleases, NodeRelease } from "./node-release.ts";
import type { Guard, WatchdogLaunch } from "./watchdog.ts";

/** One lnd option, from an lnd.conf or a command line. */
export interface ConfEntry {
  readonly name: string;
  readonly value: string;
  /** Whether the value differs from node to node, because it comes from a pod's name or address. */
  readonly isPerNode?: boolean;
  /** Whether it comes from a Secret, so that no report may quote it. */
  readonly isSecret?: boolean;
  /** Whether lnd gets it on its command line rather than from lnd.conf. Set by `resolveNode`. */
  readonly isFlag?: boolean;
  /** The whole line, without surrounding white space. */
  readonly position: Position;
  readonly namePosition: Position;
  readonly valuePosition: Position;
}

/** The options that one or more lnd nodes start with, from an lnd.conf or from command-line flags. */
export interface LndSettings {
  /** For example `lnd.conf` or `StatefulSet lnd, container lnd`. */
  readonly subject: string;
  readonly owner?: string;
  /** Its workload's kind and name. The kind is `service` in Compose, and `file` on a plain host. */
  readonly workload?: { readonly kind: string; readonly name: string };
  readonly entries: readonly ConfEntry[];
  /** Number of nodes that share these options. Default: 1. */
  readonly nodes?: number;
  /** Whether each node has its own hostname, which is the default for `cluster.id`. */
  readonly hasOwnHostname?: boolean;
  /** Whether the options come from a file, so that a fix can add a line. */
  readonly isFile?: boolean;
  /** The resulting configuration. Parsers leave it out, and `resolveNode` adds it. */
  readonly effective?: EffectiveConfig;
}

/** Whether nodes use leader election. `unknown` means that their configuration is not in the files. */
export type ElectionStatus = "yes" | "no" | "unknown";

/** An option, section or combination of options that makes lnd exit at startup. */
export interface ConfigError {
  readonly message: string;
  /** Default: the advice of the rule that reports it. */
  readonly advice?: string;
  readonly position: Position;
  readonly isSecret: boolean;
  readonly unknownOption?: ConfEntry;
  readonly unknownSection?: string;
  /** Whether the error is a missing option, which an unread file may set. */
  readonly mayBeSetElsewhere?: boolean;
  /** Set if the node has no version, and only some releases have this error. */
  readonly releases?: AffectedReleases;
}

/** What happens when the platform stops a node. */
export interface Shutdown {
  /** The time until lnd receives SIGTERM. Infinity if it never does, and is killed instead. */
  readonly delayMs: number;
  /** The command that starts lnd, if its shell does not pass SIGTERM on. */
  readonly sigtermIgnoredAt?: Position;
  /** The preStop hook or `ExecStop` that asks lnd itself to shut down. */
  readonly stoppedAt?: Position | undefined;
}

/** How nodes serve their REST API. */
export interface RestApi {
  readonly hasTls: boolean;
  readonly ports: readonly number[];
}

/** The configuration that a node ends up with after its entrypoint has run. */
export interface EffectiveConfig extends NodeRelease {
  readonly election: ElectionStatus;
  /** Equal for nodes that take part in the same election. */
  readonly electionKey: string;
  /** What the files show of its database. Each field is undefined if they leave it open. */
  readonly database?: {
    readonly backend: string | undefined;
    readonly usesNativeSql: boolean | undefined;
  };
  /** Undefined if an unread option may be `no-rest-tls`. */
  readonly restApi?: RestApi | undefined;
  readonly flags: readonly string[];
  readonly guard: Guard;
  readonly configErrors: readonly ConfigError[];
  /** The ports on which lnd listens on loopback only. Undefined if they are not known. */
  readonly loopbackPorts?: readonly number[] | undefined;
  readonly shutdown: Shutdown;
  /** Whether its container's PID 1 reaps orphans. Undefined if that is not known. */
  readonly hasReaper?: boolean | undefined;
  /** Its first two replicas. Empty if its leader election is inferred rather than configured. */
  readonly replicas: readonly StartedReplica[];
  /** What could not be read or is not simulated. In a cluster, any entry makes a pass inconclusive. */
  readonly unverified: readonly Notice[];
  readonly unreadOptionSources: readonly Notice[];
  /**
   * Why an election that was not found may still be on: what writes lnd.conf could not be followed
   * (`unfinished`), or the files show too few of its options (`unseen`).
   */
  readonly electionDoubt?: "unfinished" | "unseen" | undefined;
}

/** One replica of a node at the moment when its lnd starts. */
export interface StartedReplica {
  /** Its hostname, such as `lnd-0`. */
  readonly name: string;
  readonly entries: readonly ConfEntry[];
  /**
   * Whether it may have options that were not read. They are `unlikely` if only its image or a
   * persistent volume could add them, and `possible` if part of its configuration is unread.
   */
  readonly unreadOptions: "none" | "unlikely" | "possible";
  readonly env: ReadonlyMap<string, string>;
  /** The files that its init containers and its entrypoint have read or written, by path. */
  readonly files: { readonly [path: string]: string };
  readonly watchdog?: WatchdogLaunch | undefined;
}

/** Returns the last entry with this name, which is the one that takes effect. */
export function findLastEntry(entries: readonly ConfEntry[], name: string): ConfEntry | undefined {
  return entries.findLast((entry) => entry.name === name);
}

/** Returns the etcd key prefix under which a node campaigns. lnd prepends the namespace as it is. */
export const getElectionPrefix = ({ entries }: Pick<LndSettings, "entries">) =>
  (findLastEntry(entries, "db.etcd.namespace")?.value ?? "") +
  (findLastEntry(entries, "cluster.etcd-election-prefix")?.value || "/leader/");

/** Returns whether every replica of a node runs under a watchdog that can kill it. */
export const hasWatchdog = ({ effective }: LndSettings) => effective?.guard.hasWatchdog === true;

/** Returns whether a boolean option is on. An option without a value counts as on. */
export function isEnabled({ entries }: Pick<LndSettings, "entries">, name: string): boolean {
  return /^(?:1|t|true|)$/i.test(findLastEntry(entries, name)?.value ?? "false");
}

/** The options that choose a Bitcoin network. */
export const networks = ["mainnet", "testnet", "testnet4", "signet", "regtest", "simnet"].map(
  (name) => `bitcoin.${name}`,
);

/** Sums up the REST APIs of nodes. Returns undefined if none shows whether it speaks TLS, or if they differ. */
export function findRestApi(nodes: readonly LndSettings[]): RestApi | undefined {
  const apis = nodes.flatMap(({ effective }) => effective?.restApi ?? []);
  const [hasTls, ...others] = new Set(apis.map((api) => api.hasTls));
  if (hasTls === undefined || others.length > 0) return undefined;
  return { hasTls, ports: apis.flatMap(({ ports }) => ports) };
}

export function enablesElection(entries: readonly ConfEntry[]): boolean {
  return isEnabled({ entries }, "cluster.enable-leader-election");
}

/** Returns whether an option configures the node itself, rather than only its paths or logging. */
export function isNodeOption({ name }: ConfEntry): boolean {
  return !/^(configfile|C|lnddir|datadir|logdir|debuglevel)$/.test(name);
}

/** Infers leader election from the explicitly set options alone. `resolveNode` may overrule it. */
export function detectDeclaredElection(entries: readonly ConfEntry[]): ElectionStatus {
  if (enablesElection(entries)) return "yes";
  return entries.some(isNodeOption) ? "no" : "unknown";
}

/** Creates an option that is implied by the text at `position`, rather than written there. */
export function createEntry(name: string, value: string, position: Position): ConfEntry {
  return { name, value, position, namePosition: position, valuePosition: position };
}
