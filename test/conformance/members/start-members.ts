import { createRealClock } from "@leaderlab/clock/real";
import { etcdVersion } from "../../harness/default-etcd.ts";
import { realEtcd } from "../../harness/etcd-target.ts";
import { type SkipOptions, unavailable } from "../../harness/required-part.ts";
import type { MemberCluster, MemberSettings } from "./member-cluster.ts";
import { startOurMembers, startOurMembersQuickly } from "./our-member-cluster.ts";
import { startRealMembers } from "./real-member-cluster.ts";
import { namesSocketOwners } from "./socket-owner.ts";

/** Options for tests with members of the target. */
export const membersNeeds = needs();

function needs(): SkipOptions {
  if (realEtcd === undefined) return { skip: false };
  if (etcdVersion() === "3.4") return { skip: "3.4 elects and refuses in other ways than 3.6" };
  if (namesSocketOwners) return { skip: false };
  return unavailable("only Linux says which member opened a connection");
}

export interface StartOptions {
  /** Default: the time of ours goes as fast as it can. */
  readonly isOnMachineTime?: boolean;
  readonly settings?: MemberSettings;
}

/** Starts three members of the target. */
export function startMembers(
  signal: AbortSignal,
  { isOnMachineTime = false, settings = {} }: StartOptions = {},
): Promise<MemberCluster> {
  if (realEtcd !== undefined) return startRealMembers(realEtcd, signal, settings);
  return isOnMachineTime
    ? startOurMembers(createRealClock(), settings)
    : startOurMembersQuickly(settings);
}
