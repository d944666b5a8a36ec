import * as etcd from "@leaderlab/proto/etcd";
import { createRpcClient } from "@leaderlab/rpc/client";
import type { ClusterMember } from "../server/members/cluster-member.ts";
import type { EtcdCluster } from "../server/members/etcd-cluster.ts";
import { advanceUntilSettled as advanceUntil } from "../storage/server-time.ts";

/** The size of a step of virtual time, and the step limit. It is high because sockets take real time. */
const stepMs = 50;
const maxSteps = 100_000;

/**
 * Advances a cluster's virtual clock until `work` settles. Throws if that takes more than
 * `maxSteps` steps.
 */
export function advanceUntilSettled<T>(cluster: EtcdCluster, work: Promise<T>): Promise<T> {
  let steps = 0;
  const advance = (duration: number | string) => {
    if (++steps > maxSteps) throw new Error("nothing has happened for hours of virtual time");
    return cluster.advance(duration);
  };
  return advanceUntil({ mode: cluster.time, advance }, work);
}

/** Advances a cluster's virtual time until the condition holds. */
export function untilTrue(cluster: EtcdCluster, condition: () => boolean): Promise<void> {
  const poll = async (): Promise<void> => {
    while (!condition()) await cluster.advance(stepMs);
  };
  return advanceUntilSettled(cluster, poll());
}

/** Runs `work` with a client of one member, and closes the client afterwards. */
export async function withClient<T>(
  { endpoint }: ClusterMember,
  work: (client: ReturnType<typeof createRpcClient>) => Promise<T>,
): Promise<T> {
  const client = createRpcClient(new URL(endpoint).host);
  try {
    return await work(client);
  } finally {
    client.close();
  }
}

/** Writes a key through one member. */
export const putOn = (member: ClusterMember, key: string, value: string) =>
  withClient(member, (client) =>
    client.unary(etcd.kv.methods.Put, { key: Buffer.from(key), value: Buffer.from(value) }),
  );
