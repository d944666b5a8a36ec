import { formatSeconds } from "@leaderlab/clock";
import type { FaultSpec } from "@leaderlab/cluster-faults";
import { program, quoteForShell } from "@leaderlab/text";
import type { Safeguards } from "../../src/view/safeguards.ts";
import { apiAddress } from "../screens/host.ts";

/** The parts of a running cluster's snapshot that the page uses. */
export interface LiveSnapshot {
  readonly atMs: number;
  readonly sessionTtlSeconds: number;
  readonly etcdEndpoints: readonly string[];
  readonly electionPrefix: string;
  readonly isOwnEtcd: boolean;
  readonly postgres: string | null;
  readonly safeguards?: Safeguards;
  readonly time: { readonly speed: number };
  readonly queue: readonly { readonly lease: string; readonly leaseRemainingMs: number | null }[];
  readonly nodes: readonly LiveNode[];
  /** The etcd members. Empty for a single-member etcd. */
  readonly members: readonly {
    readonly name: string;
    readonly endpoint: string;
    readonly leader: string | null;
  }[];
  readonly isEtcdRunning: boolean;
  /** The links that faults can target, including `NAME:etcd` for each registered program. */
  readonly links: readonly string[];
  readonly faults: readonly { readonly id: string; readonly spec: FaultSpec }[];
}

/** A node in a snapshot. */
export interface LiveNode {
  readonly name: string;
  readonly restUrl: string;
  readonly rpcAddress: string;
  readonly tlsCertPath: string;
  readonly knobs: { readonly holdIn: string | null };
}

/** The request timeout. A graceful stop can be slow, because lnd waits for its database. */
const timeoutMs = 60_000;

/**
 * Sends a request to the lab's API. Resolves to an error message, or an empty string on success.
 */
export async function callApi(method: string, path: string, body?: object): Promise<string> {
  try {
    const response = await fetch(`${apiAddress}${path}`, {
      method,
      signal: AbortSignal.timeout(timeoutMs),
      ...(body !== undefined && {
        headers: { "Content-Type": "application/json" },
        body: JSON.stringify(body),
      }),
    });
    if (response.ok) return "";
    const { error } = (await response.json()) as { readonly error?: unknown };
    return typeof error === "string"
      ? toSentence(error)
      : `Refused with status ${response.status}.`;
  } catch (error) {
    const isTimeout = error instanceof DOMException && error.name === "TimeoutError";
    return isTimeout ? `No answer within ${formatSeconds(timeoutMs)}.` : "Can't reach the lab.";
  }
}

/** Capitalizes one of the API's messages and ends it with a full stop. */
export function toSentence(text: string): string {
  const capitalized = `${text.charAt(0).toUpperCase()}${text.slice(1)}`;
  return /[.!?]$/.test(capitalized) ? capitalized : `${capitalized}.`;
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
