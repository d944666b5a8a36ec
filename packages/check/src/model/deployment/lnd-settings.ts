import type { Position } from "../finding.ts";

/** One lnd option, from an lnd.conf or a command line. */
export interface ConfEntry {
  readonly name: string;
  readonly value: string;
  /** Whether the value differs from node to node, because it comes from a pod's name or address. */
  readonly isOwn?: boolean;
  /** The whole line, without surrounding white space. */
  readonly position: Position;
  readonly namePosition: Position;
  readonly valuePosition: Position;
}

/**
 * The options that one or more lnd nodes start with, from an lnd.conf or from command-line flags.
 */
export interface LndSettings {
  /** For example `lnd.conf` or `StatefulSet lnd, container lnd`. */
  readonly subject: string;
  readonly entries: readonly ConfEntry[];
  /** Number of nodes that share these options. Default: 1. */
  readonly nodes?: number;
  /** Whether each node has its own hostname, which is the default for `cluster.id`. */
  readonly hasOwnHostname?: boolean;
  /** Whether the options come from a file, so that a fix can add a line. */
  readonly isFile?: boolean;
}

/** Returns the last entry with this name, which is the one that takes effect. */
export function findLastEntry(entries: readonly ConfEntry[], name: string): ConfEntry | undefined {
  return entries.findLast((entry) => entry.name === name);
}

/** Returns whether the options enable leader election. */
export function enablesElection(entries: readonly ConfEntry[]): boolean {
  const value = findLastEntry(entries, "cluster.enable-leader-election")?.value;
  return value !== undefined && /^(1|t|true|)$/i.test(value);
}
