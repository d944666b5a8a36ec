import type { Etcd } from "@leaderlab/etcd-core";
import {
  clientTimeout,
  type Outcome,
  type ReplicaCluster,
} from "../../../packages/etcd/server/src/testing/replica-cluster.ts";
import { requireRule } from "../members/violation.ts";

/** Errors after which a write may or may not have been applied. Every other error is a definite no. */
const indeterminate = new RegExp(
  `^${clientTimeout}|request timed out|server stopped|context canceled`,
);

/** A write to a key that no other request touches. */
interface TrackedWrite {
  readonly key: string;
  readonly isAnonymous: boolean;
  readonly error: string | undefined;
}

/** Checks that replicas never diverge, and that their content matches what clients were told. */
export class ReplicaChecker {
  readonly #cluster: ReplicaCluster;
  readonly #writes: TrackedWrite[] = [];
  /** The state after each log index, as reported by the first replica to apply it. */
  readonly #states = new Map<number, string>();
  /** Whether auth was enabled when each revision was written. */
  readonly #wasAuthEnabled = new Map<number, boolean>();
  #divergence: string | undefined;
  #staleRead: string | undefined;

  constructor(cluster: ReplicaCluster) {
    this.#cluster = cluster;
    cluster.onApplied = ({ core, info }, index) => {
      const state = summarize(core);
      const expected = this.#states.get(index) ?? state;
      this.#states.set(index, expected);
      if (state !== expected) {
        this.#divergence ??= `after entry ${index}, ${info.name} has ${state}, another ${expected}`;
      }
      if (!this.#wasAuthEnabled.has(core.revision)) {
        this.#wasAuthEnabled.set(core.revision, core.auth.isEnabled);
      }
    };
  }

  track(key: string, token: string | undefined, { error }: Outcome<unknown>): void {
    this.#writes.push({ key, isAnonymous: token === undefined, error });
  }

  /** The key of the most recently acknowledged write. */
  get lastAcknowledged(): string | undefined {
    return this.#writes.findLast(({ error }) => error === undefined)?.key;
  }

  /** Records that a read missed a key whose write was acknowledged before the read began. */
  reportStaleRead(key: string): void {
    this.#staleRead ??= key;
  }

  /** Throws a Violation if replicas have differed at the same index, a read was stale, or something has crashed. */
  checkProgress(): void {
    requireRule("replicas agree", this.#divergence === undefined, () => `${this.#divergence}`);
    requireRule(
      "reads are linearizable",
      this.#staleRead === undefined,
      () => `${this.#staleRead}`,
    );
    const [crash] = this.#cluster.crashes;
    requireRule("nothing crashes", crash === undefined, () => `${(crash as Error).stack}`);
  }

  /** Throws a Violation unless these stores, which have caught up, are equal and hold the right writes. */
  checkFinal(stores: readonly Etcd[]): void {
    this.checkProgress();
    const states = stores.map((core) => {
      const { auth, leases } = core.exportState();
      const ttls = leases.map(({ id, grantedTtlSeconds }) => [id, grantedTtlSeconds]);
      return `hash ${core.hashKv(0).hash}, ${summarize(core)}, ${stringify([auth, ttls])}`;
    });
    requireRule("replicas agree", new Set(states).size === 1, () => states.join("\n"));
    for (const core of stores) for (const write of this.#writes) this.#checkWrite(core, write);
  }

  #checkWrite(core: Etcd, { key, isAnonymous, error }: TrackedWrite): void {
    const [stored] = core.range({ key, rangeEnd: "" }).kvs;
    if (stored === undefined) {
      requireRule("acknowledged writes are present", error !== undefined, () => key);
      return;
    }
    const mayBeStored = error === undefined || indeterminate.test(error);
    requireRule("rejected writes are absent", mayBeStored, () => `${key}: ${error}`);
    requireRule("writes are applied once", stored.version === 1, () => key);
    const bypassedAuth = isAnonymous && this.#wasAuthEnabled.get(stored.modRevision) === true;
    requireRule("auth is enforced", !bypassedAuth, () => key);
  }
}

/** Returns the replicated state that is cheap enough to compare after every entry. */
function summarize(core: Etcd): string {
  const { revision, compactRevision, proposals, alarms, counts, auth } = core;
  return stringify({
    revision,
    compactRevision,
    proposals,
    keys: counts.keys,
    leases: counts.leases,
    alarms,
    auth: [auth.isEnabled, auth.revision],
    version: core.clusterVersion.export(),
    members: core.members.export(),
  });
}

function stringify(value: unknown): string {
  return JSON.stringify(value, (_key, field) => (typeof field === "bigint" ? `${field}` : field));
}
