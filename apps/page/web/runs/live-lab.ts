import { program, quoteForShell } from "@leaderlab/text";
import type { PostgresStatus } from "../../src/view/node-view.ts";
import type { Safeguards } from "../../src/view/safeguards.ts";

/** The parts of a running cluster's snapshot that the page uses. */
export interface LiveSnapshot {
  readonly atMs: number;
  readonly sessionTtlSeconds: number;
  readonly etcdEndpoints: readonly string[];
  readonly electionPrefix: string;
  readonly isOwnEtcd: boolean;
  readonly postgres: string | null;
  readonly postgresStatus: PostgresStatus | null;
  readonly safeguards?: Safeguards;
  readonly time: { readonly speed: number };
  readonly queue: readonly { readonly lease: string; readonly leaseRemainingMs: number | null }[];
  readonly nodes: readonly LiveNode[];
  /** Missing in a lab without peers. */
  readonly peers?: readonly { readonly name: string; readonly status: string }[];
  /** The etcd members. Empty for a single-member etcd. */
  readonly members: readonly {
    readonly name: string;
    readonly endpoint: string;
    readonly isRunning: boolean;
    readonly isPaused: boolean;
    readonly leader: string | null;
  }[];
  readonly isEtcdRunning: boolean;
  /** The links that faults can target, including `NAME:etcd` for each registered program. */
  readonly links: readonly string[];
  readonly faults: readonly { readonly id: string }[];
}

/** A node in a snapshot. */
export interface LiveNode {
  readonly name: string;
  readonly state: string | null;
  readonly isPaused: boolean;
  readonly restUrl: string;
  readonly rpcAddress: string;
  readonly tlsCertPath: string;
  readonly knobs: { readonly holdIn: string | null };
}

/**
 * Sums up the states for which a lab refuses a command. A refusal is shown for as long as this stays
 * the same.
 */
export function summarizeConditions(snapshot: LiveSnapshot): string {
  const { nodes, peers = [], members, faults, isEtcdRunning, postgresStatus, time } = snapshot;
  return JSON.stringify([
    nodes.map(({ state, isPaused }) => [state, isPaused]),
    peers.map(({ name, status }) => [name, status]),
    members.map(({ isRunning, isPaused }) => [isRunning, isPaused]),
    faults.map(({ id }) => id),
    [isEtcdRunning, postgresStatus, time.speed === 0],
  ]);
}

/** Returns labelled, ready-to-paste commands for a shell on the lab's machine. */
export function shellCommands(
  { restUrl, rpcAddress, tlsCertPath }: LiveNode,
  { etcdEndpoints, electionPrefix }: LiveSnapshot,
): readonly (readonly [name: string, command: string])[] {
  const folder = tlsCertPath.replace(/[/\\][^/\\]*$/, "");
  const lndDir = quoteForShell(`--lnddir=${folder}`);
  const etcdctl = `etcdctl --endpoints=${etcdEndpoints.join(",")} get --prefix ${quoteForShell(electionPrefix)}`;
  return [
    ["REST", `curl -sk ${restUrl}/v1/state`],
    ["gRPC", `${program} lncli --network=regtest ${lndDir} --rpcserver=${rpcAddress} state`],
    ...(etcdEndpoints.length > 0 ? [["etcd", etcdctl] as const] : []),
  ];
}
