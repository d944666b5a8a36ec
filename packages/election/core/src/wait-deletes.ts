import type { Clock } from "@leaderlab/clock";
import type { Bytes } from "./bytes.ts";
import { newestContender } from "./contender.ts";
import { DeleteWait } from "./delete-wait.ts";
import type { EtcdClient } from "./etcd-client.ts";
import { resumeWatch } from "./resume-watch.ts";
import { untilAvailable } from "./until-available.ts";

export interface WaitDeletesOptions {
  readonly client: EtcdClient;
  readonly clock: Clock;
  readonly prefix: Bytes;
  /** Waits for the contenders created up to this revision. */
  readonly maxCreateRevision: number;
  readonly signal: AbortSignal;
}

/**
 * Resolves once every contender key created at or before `maxCreateRevision` has been deleted. It
 * watches only the newest of those keys, so that a deletion wakes a single waiter. After that key
 * is deleted, it queries again, because older keys may remain.
 *
 * It never checks the caller's own key. This is why an lnd node whose lease expired during an etcd
 * outage can become the leader without having a key in etcd.
 *
 * Rejects with the signal's reason, or with a non-retryable EtcdClientError.
 *
 * Mirrors: etcd clientv3/concurrency waitDeletes.
 */
export async function waitDeletes(options: WaitDeletesOptions): Promise<void> {
  const { client, clock, prefix, maxCreateRevision, signal } = options;
  const request = newestContender(prefix, maxCreateRevision);
  const retryOptions = { clock, signal, repeatable: true };
  for (;;) {
    const result = await untilAvailable(retryOptions, () => client.get(request, signal));
    const predecessor = result.kvs[0];
    if (predecessor === undefined) return;
    await waitDelete(options, predecessor.key, result.revision);
  }
}

async function waitDelete(options: WaitDeletesOptions, key: Bytes, revision: number) {
  const watch = { ...options, range: { key }, startRevision: revision };
  if (options.client.openWatch !== undefined) return new DeleteWait(watch).deleted;
  for await (const result of resumeWatch(watch)) {
    if (result.events.some((event) => event.type === "delete")) return;
  }
}
