import type { Position } from "../finding.ts";

/** One `name=value` of an lnd.conf. */
export interface ConfEntry {
  readonly name: string;
  readonly value: string;
  /** Whether the value differs from node to node: it comes from a pod's name or address. */
  readonly isOwn?: boolean;
  /** The whole line, without surrounding white space. */
  readonly position: Position;
  readonly namePosition: Position;
  readonly valuePosition: Position;
}

/** The settings with which one or several lnds are started: from an lnd.conf, or from the flags of a command. */
export interface LndSettings {
  /** `lnd.conf`, `StatefulSet lnd, container lnd`. */
  readonly subject: string;
  readonly entries: readonly ConfEntry[];
  /** How many nodes start with them; default 1. */
  readonly nodes?: number;
  /** Whether each node has a hostname of its own, which is what cluster.id is when it is not set. */
  readonly hasOwnHostname?: boolean;
  /** Whether a setting can be added on a line of its own. */
  readonly isFile?: boolean;
}

/** The entry that counts of several with one name. */
export function lastOf(entries: readonly ConfEntry[], name: string): ConfEntry | undefined {
  return entries.findLast((entry) => entry.name === name);
}

/** Whether a node takes part in an election. */
export function isElected(entries: readonly ConfEntry[]): boolean {
  const value = lastOf(entries, "cluster.enable-leader-election")?.value;
  return value !== undefined && /^(1|t|true|)$/i.test(value);
}
