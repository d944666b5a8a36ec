import type { Clock } from "@leaderlab/clock";
import { untilAvailable, withDeadline } from "@leaderlab/election-core";
import { dialTimeoutMs } from "../leader/leader-elector.ts";
import type { EtcdConnection } from "./host-environment.ts";

/**
 * Logs in to etcd. Rejects with an `EtcdClientError` if etcd refuses, or does not respond within the
 * dial timeout. A client without a user skips this, and so waits for etcd indefinitely.
 *
 * Mirrors: etcd clientv3.New.
 */
export function logIn(client: EtcdConnection, clock: Clock, signal: AbortSignal): Promise<void> {
  const authenticate = (deadline: AbortSignal) =>
    untilAvailable({ clock, signal: deadline, repeatable: true }, () =>
      client.authenticate(deadline),
    );
  return withDeadline(clock, dialTimeoutMs, authenticate, signal);
}
