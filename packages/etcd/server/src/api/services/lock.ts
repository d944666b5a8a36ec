import type { Clock } from "@leaderlab/clock";
import { Mutex, orphanedSession } from "@leaderlab/election-core";
import * as etcd from "@leaderlab/proto/etcd";
import { type Implementation, implement } from "@leaderlab/rpc";
import type { Store } from "../../storage/store.ts";
import type { LocalClientFactory } from "./election.ts";
import { withUnknownStatus } from "./unknown-status.ts";

/**
 * Creates etcd's v3lock service, which runs locks inside the server for clients without a
 * concurrency library.
 */
export function createLockService(
  store: Store,
  clock: Clock,
  connect: LocalClientFactory,
): Implementation {
  const { header } = store;
  return implement(etcd.lock, {
    Lock: ({ name, lease }, call) =>
      withUnknownStatus(async () => {
        const { signal } = call;
        const session = await orphanedSession(connect(call), {
          clock,
          signal,
          lease: BigInt(lease),
        });
        const mutex = new Mutex(session, name);
        await mutex.lock(signal);
        return { header: header(mutex.headerRevision), key: mutex.key };
      }),
    Unlock: ({ key }, call) =>
      withUnknownStatus(async () => {
        const { revision } = await connect(call).deleteRange({ key }, call.signal);
        return { header: header(revision) };
      }),
  });
}
