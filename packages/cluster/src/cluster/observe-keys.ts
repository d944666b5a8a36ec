import type { Clock } from "@leaderlab/clock";
import {
  contenderPrefix,
  type EtcdClient,
  prefixEnd,
  resumeWatch,
  untilAvailable,
} from "@leaderlab/election";

/** An election key that was added or deleted. */
export interface ElectionKeyChange {
  readonly kind: "added" | "removed";
  /** The lease's id in hexadecimal: the end of the key. */
  readonly lease: string;
  /** The `--cluster.id` in the key's value. */
  readonly id: string;
}

/** What to observe, and how long. */
export interface ObserveKeysOptions {
  readonly client: EtcdClient;
  readonly clock: Clock;
  /** Namespace and election prefix, concatenated as in lnd. */
  readonly prefix: string;
  readonly signal: AbortSignal;
}

/** Reports every election key, first the existing ones in their order. Survives etcd outages. */
export async function* observeKeys(options: ObserveKeysOptions): AsyncGenerator<ElectionKeyChange> {
  const { client, clock, signal } = options;
  const key = contenderPrefix(options.prefix);
  const range = { key, rangeEnd: prefixEnd(key) };
  const leaseOf = (found: Uint8Array) => Buffer.from(found.subarray(key.length)).toString("utf8");
  const ids = new Map<string, string>();
  const current = await untilAvailable({ clock, signal, repeatable: true }, () =>
    client.get({ ...range, sortOrder: "ascend", sortTarget: "create" }, signal),
  );
  const added = (found: Uint8Array, value: Uint8Array): ElectionKeyChange => {
    const change = {
      kind: "added",
      lease: leaseOf(found),
      id: Buffer.from(value).toString("utf8"),
    } as const;
    ids.set(change.lease, change.id);
    return change;
  };
  const removed = (lease: string): ElectionKeyChange => {
    const id = ids.get(lease) ?? "";
    ids.delete(lease);
    return { kind: "removed", lease, id };
  };
  for (const kv of current.kvs) yield added(kv.key, kv.value);
  const startRevision = current.revision + 1;
  for await (const { events } of resumeWatch({ client, clock, range, startRevision, signal })) {
    for (const { type, kv } of events) {
      yield type === "put" ? added(kv.key, kv.value) : removed(leaseOf(kv.key));
    }
  }
}
