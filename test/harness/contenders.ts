import { contenderPrefix, type EtcdClient, prefixEnd } from "@leaderlab/election-core";

/** A key in the queue of an election or a lock. */
export interface Contender {
  readonly key: string;
  readonly value: string;
  /** The lease ID in hexadecimal, as it appears in the key. */
  readonly lease: string;
}

/**
 * Waits until an election or lock has `count` contenders, and returns them with the leader first.
 */
export async function contendersWhen(
  client: EtcdClient,
  name: string,
  count: number,
): Promise<readonly Contender[]> {
  const key = contenderPrefix(name);
  const range = { key, rangeEnd: prefixEnd(key) };
  const stop = new AbortController();
  // The watch is confirmed before the first read, so that no change is missed.
  for await (const _change of client.watch(range, 0, stop.signal)) {
    const { kvs } = await client.get({ ...range, sortOrder: "ascend", sortTarget: "create" });
    if (kvs.length !== count) continue;
    return kvs.map((kv) => ({
      key: Buffer.from(kv.key).toString(),
      value: Buffer.from(kv.value).toString(),
      lease: kv.lease.toString(16),
    }));
  }
  throw new Error(`the watch of ${name} ended`);
}

/**
 * Ends the lease of a killed leader that has one standby. The standby sees the same as at the end
 * of the TTL, so a test can use a TTL that no stall of the machine outlasts.
 */
export async function revokeLeader(client: EtcdClient, name: string): Promise<void> {
  const [leader] = await contendersWhen(client, name, 2);
  await client.revoke(BigInt(`0x${leader?.lease}`));
}
