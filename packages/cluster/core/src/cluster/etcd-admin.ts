import { FaultError } from "@leaderlab/cluster-faults";
import { type EtcdAdminClient, labEtcdUser } from "../runtimes/etcd-admin-client.ts";
import type { EtcdEndpoint } from "../runtimes/node-flags.ts";
import type { AdminAction } from "./admin-action.ts";
import type { ServerProcess } from "./cluster-process.ts";
import type { ElectionObserver, ElectionObserverDeps } from "./election-observer.ts";

export interface EtcdAdminDeps extends ElectionObserverDeps {
  readonly observer: ElectionObserver;
  /** The state of a single-member etcd. */
  readonly server: Pick<ServerProcess, "isRunning" | "isPaused" | "isTerminated">;
}

type KeyAction = Extract<AdminAction, { node: string }>;

/** Performs an operator's actions on the built-in etcd, and records them without their passwords. */
export class EtcdAdmin {
  readonly #deps: EtcdAdminDeps;
  /** The lab's own credentials, once it has enabled authentication. */
  #login: Pick<EtcdEndpoint, "user"> = {};

  constructor(deps: EtcdAdminDeps) {
    this.#deps = deps;
  }

  /** Rejects with a FaultError if etcd is external or unavailable, or refuses. */
  async perform(action: AdminAction): Promise<void> {
    const client = this.#connect();
    try {
      if ("node" in action) return await this.#removeKey(action, client);
      await this.#change(action, client);
      const user = "user" in action && { user: action.user };
      this.#deps.timeline.append({ kind: "adminAction", action: action.action, ...user });
    } catch (error) {
      throw new FaultError(`${action.action} failed: ${(error as Error).message}`, {
        cause: error,
      });
    } finally {
      client.close();
    }
  }

  /** Connects to a running member, preferably one that has a leader. */
  #connect(): EtcdAdminClient {
    const { etcd, runtime, server } = this.#deps;
    if (etcd === undefined || runtime.connectAdmin === undefined) {
      throw new FaultError("admin steps never change an external etcd; use the built-in one");
    }
    const isRunning = server.isRunning && !server.isTerminated;
    const single = { endpoint: etcd.endpoint, isRunning, isPaused: server.isPaused, leader: null };
    const available = (etcd.members ?? [single]).filter((one) => one.isRunning && !one.isPaused);
    const member = available.find(({ leader }) => leader !== null) ?? available[0];
    if (member === undefined) throw new FaultError("etcd is stopped or paused; start it first");
    return runtime.connectAdmin({ ...member.endpoint, ...this.#login });
  }

  async #removeKey({ action, node }: KeyAction, client: EtcdAdminClient): Promise<void> {
    const { observer, timeline, electionPrefix } = this.#deps;
    const key = observer.findKey(node);
    if (key === undefined) throw new Error(`${node} has no election key; await its queued event`);
    // The event comes first, because watchers may react before the response arrives.
    timeline.append({ kind: "adminAction", action, owner: node });
    observer.expectRemoval(key, action);
    if (action === "revokeLease") await client.revokeLease(key.leaseId);
    else await client.deleteKey(`${electionPrefix}/${key.lease}`);
  }

  async #change(action: Exclude<AdminAction, KeyAction>, client: EtcdAdminClient): Promise<void> {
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
        await client.setAuthEnabled(true);
        this.#login = { user: labEtcdUser };
        return this.#deps.observer.logIn(this.#login);
      }
      case "disableAuth":
        return client.setAuthEnabled(false);
    }
  }
}

/** Returns a handler that ignores the error with which etcd says that there is nothing to do. */
function ignoreError(text: string): (error: Error) => void {
  return (error) => {
    if (!error.message.includes(text)) throw error;
  };
}
