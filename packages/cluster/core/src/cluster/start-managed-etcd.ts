import type { Etcd } from "@leaderlab/etcd-core";
import type { ClusterRuntime, HistoryRetention, ManagedEtcd } from "../runtimes/cluster-runtime.ts";
import { recordMembers } from "../runtimes/members/record-members.ts";
import type { EtcdEndpoint } from "../runtimes/node-flags.ts";
import type { Timeline } from "../timeline/timeline.ts";

export interface StartEtcdOptions {
  readonly runtime: ClusterRuntime;
  readonly timeline: Timeline;
  readonly retention: HistoryRetention;
  readonly wrapCore: (core: Etcd) => Etcd;
  readonly members: number;
}

/** The largest cluster size that etcd recommends. */
const maxMembers = 7;

/** Starts the cluster's built-in etcd. Throws a RangeError unless it has 1 to 7 members. */
export async function startManagedEtcd(options: StartEtcdOptions): Promise<ManagedEtcd> {
  const { runtime, timeline, retention, wrapCore, members: count } = options;
  if (!Number.isInteger(count) || count < 1 || count > maxMembers) {
    throw new RangeError(`etcdMembers must be an integer from 1 to ${maxMembers}, not ${count}`);
  }
  if (count === 1) return runtime.startEtcd(wrapCore, retention);
  const onChange = recordMembers(timeline);
  const etcd = await runtime.startEtcd(wrapCore, retention, { count, onChange });
  for (const member of etcd.members ?? []) onChange(member);
  return etcd;
}

/** Returns the client endpoint of each member. */
export function listEndpoints(etcd: ManagedEtcd | undefined): readonly EtcdEndpoint[] {
  if (etcd === undefined) return [];
  return etcd.members?.map(({ endpoint }) => endpoint) ?? [etcd.endpoint];
}

/** Appends an `etcdStarted` event for each endpoint. */
export function recordEndpoints(timeline: Timeline, endpoints: readonly EtcdEndpoint[]): void {
  for (const { address } of endpoints) timeline.append({ kind: "etcdStarted", endpoint: address });
}
