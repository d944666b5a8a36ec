import type { FaultSpec } from "@leaderlab/cluster/state";

/** What the page uses of a running cluster's snapshots. */
export interface LiveSnapshot {
  readonly unixMs: number;
  readonly sessionTtlSeconds: number;
  readonly etcdEndpoints: readonly string[];
  readonly isOwnEtcd: boolean;
  readonly time: { readonly speed: number };
  readonly queue: readonly { readonly lease: string; readonly leaseRemainingMs: number | null }[];
  readonly nodes: readonly LiveNode[];
  /** The members of etcd; empty when there is only one. */
  readonly members: readonly { readonly name: string; readonly endpoint: string }[];
  readonly faults: readonly { readonly id: string; readonly spec: FaultSpec }[];
}

/** A node in a snapshot. */
export interface LiveNode {
  readonly name: string;
  readonly restAddress: string;
  readonly rpcAddress: string;
  readonly tlsCertPath: string;
  readonly knobs: { readonly holdIn: string | null };
}

/** A graceful stop may take long: lnd waits for its database. */
const timeoutMs = 60_000;

/** The address of the API beside this page; undefined on a page that no running cluster serves. */
export const apiAddress = document.documentElement.dataset["api"];

/** Whether the page begins with the running cluster, and not with a simulation. */
export const opensLive = document.documentElement.dataset["opens"] === "live";

/** Asks the cluster to do something. Resolves with the reason if it was refused, and otherwise with an empty text. */
export async function ask(method: string, path: string, body?: object): Promise<string> {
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
    return typeof error === "string" ? sentence(error) : `Refused with status ${response.status}.`;
  } catch (error) {
    const isLate = error instanceof DOMException && error.name === "TimeoutError";
    return isLate ? `No answer within ${timeoutMs / 1000} s.` : "The lab does not answer.";
  }
}

function sentence(text: string): string {
  const whole = `${text.charAt(0).toUpperCase()}${text.slice(1)}`;
  return /[.!?]$/.test(whole) ? whole : `${whole}.`;
}

/** Commands for a terminal on the machine where the lab runs, ready to paste, each with its name. */
export function shellCommands(
  { restAddress, rpcAddress, tlsCertPath }: LiveNode,
  etcdEndpoints: readonly string[],
): readonly (readonly [name: string, command: string])[] {
  const folder = tlsCertPath.replace(/[/\\][^/\\]*$/, "");
  const lndDir = shellQuote(`--lnddir=${folder}`);
  return [
    ["REST", `curl -sk https://${restAddress}/v1/state`],
    [
      "gRPC",
      `npx --no leaderlab lncli --network=regtest ${lndDir} --rpcserver=${rpcAddress} state`,
    ],
    ["etcd", `etcdctl --endpoints=${etcdEndpoints.join(",")} get --prefix ""`],
  ];
}

/** Quotes a word for a POSIX shell. */
function shellQuote(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
