import type { AdminAction } from "../clients/admin-action.ts";
import { FaultError } from "../faults/fault-kind.ts";
import { type EtcdAdminClient, labEtcdUser } from "../runtimes/etcd-admin-client.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { KeyRemoval } from "../timeline/timeline-event.ts";
import type { ElectionKey } from "./election-queue.ts";

export interface EtcdAdminDeps {
  readonly timeline: Timeline;
  /** The election's key prefix, including the namespace. */
  readonly prefix: string;
  /** Connects to a running member. Throws a FaultError if there is none. */
  connect(): EtcdAdminClient;
  /** Returns a node's newest election key, if it has one. */
  findKey(node: string): ElectionKey | undefined;
  /** Called when a step is about to remove this election key. */
  onRemoving(key: ElectionKey, cause: KeyRemoval): void;
  /** Called when `labEtcdUser` has become necessary to use etcd. */
  onAuthEnabled(): void;
}

/**
 * Performs an operator's action and records it, without its password. Rejects with a FaultError if
 * etcd is unavailable or refuses.
 */
export async function administerEtcd(action: AdminAction, deps: EtcdAdminDeps): Promise<void> {
  const client = deps.connect();
  try {
    if ("node" in action) return await removeKey(action, client, deps);
    await changeEtcd(action, client);
    if (action.action === "enableAuth") deps.onAuthEnabled();
    const user = "user" in action && { user: action.user };
    deps.timeline.append({ kind: "adminAction", action: action.action, ...user });
  } catch (error) {
    throw new FaultError(`${action.action} failed: ${(error as Error).message}`, { cause: error });
  } finally {
    client.close();
  }
}

type KeyAction = Extract<AdminAction, { node: string }>;

async function removeKey(
  { action, node }: KeyAction,
  client: EtcdAdminClient,
  deps: EtcdAdminDeps,
): Promise<void> {
  const key = deps.findKey(node);
  if (key === undefined) throw new Error(`${node} has no election key; await its queued event`);
  // The event comes first, because watchers may react before the response arrives.
  deps.timeline.append({ kind: "adminAction", action, owner: node });
  deps.onRemoving(key, action);
  if (action === "revokeLease") await client.revokeLease(key.leaseId);
  else await client.deleteKey(`${deps.prefix}/${key.lease}`);
}

async function changeEtcd(
  action: Exclude<AdminAction, KeyAction>,
  client: EtcdAdminClient,
): Promise<void> {
  switch (action.action) {
    case "compact":
      return client.compact().catch(ignoreError("required revision has been compacted"));
    case "raiseAlarm":
    case "disarmAlarm":
      return client.setNoSpaceAlarm(action.action === "raiseAlarm");
    case "addUser":
      return client.addRootUser(action.user, action.password);
    case "changePassword":
      return client.changePassword(action.user, action.password);
    case "enableAuth": {
      const { name, password } = labEtcdUser;
      await client.addRootUser(name, password).catch(ignoreError("user name already exists"));
      return client.setAuthEnabled(true);
    }
    case "disableAuth":
      return client.setAuthEnabled(false);
  }
}

/** Returns a handler that ignores the error with which etcd says that there is nothing to do. */
function ignoreError(text: string): (error: Error) => void {
  return (error) => {
    if (!error.message.includes(text)) throw error;
  };
}
