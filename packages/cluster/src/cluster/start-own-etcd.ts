import type { Etcd } from "@leaderlab/etcd-core";
import type { ClusterRuntime, HistoryUse, OwnEtcd } from "../runtimes/cluster-runtime.ts";
import { recordMembers } from "../runtimes/members/record-members.ts";
import type { EtcdEndpoint } from "../runtimes/node-flags.ts";
import type { Timeline } from "../timeline/timeline.ts";

/** What the cluster's own etcd needs. */
export interface OwnEtcdStart {
  readonly runtime: ClusterRuntime;
  readonly timeline: Timeline;
  readonly use: HistoryUse;
  readonly wrapCore: (core: Etcd) => Etcd;
  readonly members: number;
}

/** As etcd recommends. */
const mostMembers = 7;

/** Starts an etcd, of one member or several. Throws a RangeError for another number of members than 1 to 7. */
export async function startOwnEtcd(start: OwnEtcdStart): Promise<OwnEtcd> {
  const { runtime, timeline, use, wrapCore, members: count } = start;
  if (!Number.isInteger(count) || count < 1 || count > mostMembers) {
    throw new RangeError(`etcdMembers: a whole number from 1 to ${mostMembers}, not ${count}`);
  }
  if (count === 1) return runtime.startEtcd(wrapCore, use);
  const onChange = recordMembers(timeline);
  const etcd = await runtime.startEtcd(wrapCore, use, { count, onChange });
  for (const member of etcd.members ?? []) onChange(member);
  return etcd;
}

/** Where clients reach it: one address for each member. */
export function endpointsOf(etcd: OwnEtcd | undefined): readonly EtcdEndpoint[] {
  if (etcd === undefined) return [];
  return etcd.members?.map(({ endpoint }) => endpoint) ?? [etcd.endpoint];
}

/** Records that etcd serves there. */
export function recordEndpoints(timeline: Timeline, endpoints: readonly EtcdEndpoint[]): void {
  for (const { address } of endpoints) timeline.append({ kind: "etcdStarted", endpoint: address });
}
