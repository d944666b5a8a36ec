import { maxMembers } from "../../common/initial-members.ts";
import type { EtcdOptions } from "../etcd-options.ts";
import { checkMemberAddresses } from "./member-addresses.ts";

/** The options that apply only to a standalone server, with the reason. */
const standaloneOptions = {
  peerUrls: "members talk within this process",
  name: "members are called etcd-1, etcd-2 …",
} as const satisfies { readonly [option in keyof EtcdOptions]?: string };

/** The largest election timeout that etcd accepts. */
const maxElectionTimeoutMs = 50_000;

/** Throws a RangeError if the options do not describe a valid cluster of `members`. */
export function checkClusterOptions(options: EtcdOptions, members: number): void {
  const { ports, advertiseClientUrls } = options;
  if (!Number.isInteger(members) || members < 1 || members > maxMembers) {
    throw new RangeError(`members: a whole number from 1 to ${maxMembers}, not ${members}`);
  }
  for (const [option, reason] of Object.entries(standaloneOptions)) {
    if (options[option as keyof EtcdOptions] === undefined) continue;
    throw new RangeError(`${option} cannot be combined with several members: ${reason}`);
  }
  for (const [option, list] of Object.entries({ ports, advertiseClientUrls })) {
    if (list === undefined || list.length === members) continue;
    throw new RangeError(`${option}: one for each of the ${members} members, not ${list.length}`);
  }
  checkMemberAddresses(options, members);
  checkTiming(options);
}

/** Mirrors: etcd embed Config.Validate. */
function checkTiming({ heartbeatIntervalMs = 100, electionTimeoutMs = 1000 }: EtcdOptions): void {
  if (!Number.isInteger(heartbeatIntervalMs) || heartbeatIntervalMs < 1) {
    throw new RangeError(`heartbeatIntervalMs: a positive integer, not ${heartbeatIntervalMs}`);
  }
  const minMs = 5 * heartbeatIntervalMs;
  if (electionTimeoutMs >= minMs && electionTimeoutMs <= maxElectionTimeoutMs) return;
  throw new RangeError(
    `electionTimeoutMs: from ${minMs} (five heartbeats) to ${maxElectionTimeoutMs}, not ${electionTimeoutMs}`,
  );
}
