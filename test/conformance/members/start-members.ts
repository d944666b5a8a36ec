import { createRealClock } from "@leaderlab/clock/real";
import { etcdVersion } from "../../harness/default-etcd.ts";
import { realEtcd } from "../../harness/etcd-target.ts";
import { type SkipOptions, unavailable } from "../../harness/required-part.ts";
import type { MemberCluster, MemberSettings } from "./member-cluster.ts";
import { startOurMembers, startOurMembersQuickly } from "./our-member-cluster.ts";
import { startRealMembers } from "./real-member-cluster.ts";
import { namesSocketOwners } from "./socket-owner.ts";

/** Skip options for tests that need a cluster of the target etcd. */
export const membersNeeds = needs();

function needs(): SkipOptions {
  if (realEtcd === undefined) return { skip: false };
  if (etcdVersion() === "3.4") return { skip: "3.4 elects and refuses in other ways than 3.6" };
  if (namesSocketOwners) return { skip: false };
  return unavailable("only Linux says which member opened a connection");
}

export interface StartOptions {
  /** Runs our members in real time. By default they use fast virtual time. */
  readonly isOnMachineTime?: boolean;
  readonly settings?: MemberSettings;
}

/** Starts a three-member cluster of the target etcd. */
export function startMembers(
  signal: AbortSignal,
  { isOnMachineTime = false, settings = {} }: StartOptions = {},
): Promise<MemberCluster> {
  if (realEtcd !== undefined) return startRealMembers(realEtcd, signal, settings);
  return isOnMachineTime
    ? startOurMembers(createRealClock(), settings)
    : startOurMembersQuickly(settings);
}
