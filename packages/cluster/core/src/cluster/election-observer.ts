import type { ClusterRuntime, ManagedEtcd } from "../runtimes/cluster-runtime.ts";
import type { EtcdEndpoint } from "../runtimes/node-flags.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { KeyRemoval } from "../timeline/timeline-event.ts";
import type { ClientRevocations } from "./client-revocations.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { type ElectionKey, ElectionQueue } from "./election-queue.ts";

export interface ElectionObserverDeps {
  readonly runtime: ClusterRuntime;
  readonly timeline: Timeline;
  /** The built-in etcd. Undefined when the cluster uses an external one. */
  readonly etcd: ManagedEtcd | undefined;
  readonly nodes: readonly ClusterNode[];
  readonly revocations: ClientRevocations;
  /** The election's key prefix, including the namespace. */
  readonly electionPrefix: string;
}

/** Watches the election keys, and records their creation and loss on the timeline. */
export class ElectionObserver {
  readonly queue: ElectionQueue;
  readonly #deps: ElectionObserverDeps;
  /**
   * The node that campaigned with each lease. Keys alone are ambiguous, because two nodes can share
   * a `cluster.id`.
   */
  readonly #leaseHolders = new Map<string, string>();
  /** The election keys that a step is removing, by lease. */
  readonly #keyRemovals = new Map<string, KeyRemoval>();
  #login: Pick<EtcdEndpoint, "user"> = {};

  /** `onChange` is called after each change of a key. */
  constructor(deps: ElectionObserverDeps, onChange: () => void) {
    this.#deps = deps;
    this.queue = new ElectionQueue({
      clock: deps.runtime.clock,
      prefix: deps.electionPrefix,
      onChange: (change, key) => {
        this.#recordKeyChange(change, key);
        onChange();
      },
    });
    deps.timeline.onEvent((event) => {
      if (event.kind === "campaigning") this.#leaseHolders.set(event.lease, event.node);
      if (event.kind !== "wiped" || event.process !== "etcd") return;
      for (const key of this.queue.list(Infinity)) this.expectRemoval(key, "wipe");
      // A wipe starts etcd's revisions over.
      this.queue.resync();
    });
  }

  /** Watches the keys through any of these members, until the queue is stopped. */
  async run([endpoint, ...fallbacks]: readonly EtcdEndpoint[]): Promise<void> {
    if (endpoint === undefined) return;
    const { etcd, runtime } = this.#deps;
    if (etcd?.followElection !== undefined)
      return etcd.followElection((event) => this.queue.apply(event));
    await this.queue.run(
      () =>
        etcd?.observe?.() ?? runtime.connectObserver({ ...endpoint, ...this.#login }, fallbacks),
    );
  }

  /** Reconnects as this user. */
  logIn(login: Pick<EtcdEndpoint, "user">): void {
    this.#login = login;
    this.queue.resync();
  }

  /** Returns a node's newest election key, if it has one. */
  findKey(node: string): ElectionKey | undefined {
    return this.queue
      .list(Infinity)
      .findLast(({ lease }) => this.#leaseHolders.get(lease) === node);
  }

  /** Attributes the coming deletion of a key to a step. */
  expectRemoval({ lease }: ElectionKey, cause: KeyRemoval): void {
    this.#keyRemovals.set(lease, cause);
  }

  /** A deletion counts as a lease expiry unless the holder resigned, or another cause is known. */
  #recordKeyChange(change: "added" | "updated" | "removed", key: ElectionKey): void {
    const { lease, id } = key;
    const { timeline, nodes } = this.#deps;
    const node = this.#leaseHolders.get(lease) ?? id;
    if (change === "added") timeline.append({ kind: "queued", node, lease });
    if (change !== "removed") return;
    const { handover } = nodes.find(({ name }) => name === node) ?? {};
    const removedBy =
      this.#keyRemovals.get(lease) ?? (handover?.hasRevoked(lease) ? "watchdog" : undefined);
    if (removedBy !== undefined) timeline.append({ kind: "leaseExpired", node, lease, removedBy });
    else if (!this.#hasResigned(node, lease))
      timeline.append({ kind: "leaseExpired", node, lease, ...this.#findClientRemoval(key) });
    this.#keyRemovals.delete(lease);
    this.#leaseHolders.delete(lease);
  }

  /** Says how a client such as etcdctl removed a key, if one did. Only the built-in etcd can tell. */
  #findClientRemoval({ leaseId }: ElectionKey): { removedBy: KeyRemoval } | undefined {
    const { etcd, revocations } = this.#deps;
    if (revocations.has(leaseId)) return { removedBy: "revokeLease" };
    // With several members, the leader may still list a lease whose expiry has been committed.
    const isSingleServer = etcd?.store !== undefined && etcd.members === undefined;
    const hasLease = isSingleServer && etcd.leaseRemainingMs(leaseId) !== undefined;
    return hasLease ? { removedBy: "deleteKey" } : undefined;
  }

  /**
   * Returns true if the key was deleted by a resignation, which leaves the lease alive. A leader
   * whose shutdown hangs may lose its lease before it can resign.
   */
  #hasResigned(name: string, lease: string): boolean {
    const { nodes, etcd } = this.#deps;
    const node = nodes.find((candidate) => candidate.name === name);
    if (node?.isResigning !== true || node.leaseId?.toString(16) !== lease) return false;
    return etcd === undefined || etcd.leaseRemainingMs(BigInt(`0x${lease}`)) !== undefined;
  }
}
