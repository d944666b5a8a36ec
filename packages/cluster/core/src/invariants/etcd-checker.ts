import type {
  Etcd,
  EtcdState,
  KeyValue,
  LeaseId,
  Outbox,
  WatchResponse,
  WatchStream,
} from "@leaderlab/etcd-core";
import type { InvariantName } from "../timeline/invariant-table.ts";
import { KeyLog, type KeyRecord } from "./key-log.ts";
import { type ChangeCause, ObservedEtcd } from "./observed-etcd.ts";
import { WatchChecker } from "./watch-checker.ts";

/** An invariant violation found by a checker. */
export interface DetectedViolation {
  readonly invariant: InvariantName;
  readonly message: string;
}

export interface EtcdCheckerOptions {
  /** The election's key prefix, including the namespace. Other keys are ignored. */
  readonly prefix: string;
  /** Called for each violation. */
  readonly report: (violation: DetectedViolation) => void;
  /** Called whenever something happens that could have violated the invariant. */
  readonly onExercised?: (invariant: InvariantName) => void;
  /** Returns true if a running node holds this lease and is not resigning. */
  readonly isHeldByLiveNode: (lease: LeaseId) => boolean;
  /** Called after each request and whenever etcd's time has advanced, with its time in milliseconds. */
  readonly onChecked?: (nowMs: number) => void;
}

/** How early a lease may expire without being reported, to allow for timer rounding. */
const toleranceMs = 2;
/**
 * A lease that is overdue by more than this should have been revoked, since etcd checks for expired
 * leases every 500 ms.
 */
const overdueMs = 5000;

/**
 * Wraps etcd's state machine and checks the invariants on election keys, leases and watches.
 * Requests that touch neither election keys nor leases pass straight through, so the overhead is
 * low.
 */
export class EtcdChecker {
  readonly keys = new KeyLog();
  readonly #options: EtcdCheckerOptions;
  readonly #watches: WatchChecker;
  readonly #leases = new Map<LeaseId, { dueMs: number }>();
  /** The lease that each key was originally attached to. */
  readonly #originalLeases = new Map<string, LeaseId>();
  #nowMs = 0;
  #lastOldestKey: KeyRecord | undefined;
  #cause: ChangeCause | undefined;
  /** The revision and hash of the store when etcd last shut down. */
  #lastShutdown: { readonly revision: number; readonly hash: number } | undefined;
  #reportedKeys = new Set<string>();

  constructor(options: EtcdCheckerOptions) {
    this.#options = options;
    this.#watches = new WatchChecker(
      this.keys,
      (message) => this.#report("watchComplete", message),
      () => options.onExercised?.("watchComplete"),
    );
  }

  /** Wraps the state machine of a newly started etcd process. */
  wrapCore(core: Etcd): Etcd {
    const keyWatch = this.#watchKeys(core);
    const isFirstProcess = this.#lastShutdown === undefined;
    let isFirstImport = true;
    return new ObservedEtcd(core, {
      advance: (nowMs) => {
        this.#nowMs = nowMs;
        this.#cause = "expiry";
        try {
          core.advance(nowMs);
        } finally {
          this.#afterRequest(core, keyWatch.isOpen);
        }
      },
      withCause: (cause, work) => {
        keyWatch.open("reset");
        this.#cause = cause;
        try {
          return work();
        } finally {
          this.#afterRequest(core, true);
        }
      },
      onLeaseRenewed: (lease, ttlSeconds) => this.#expectExpiry(lease, ttlSeconds * 1000),
      onLeaseRevoked: (lease) => this.#leases.delete(lease),
      onExport: () => {
        this.#lastShutdown = { revision: core.revision, hash: core.hashKv(0).hash };
      },
      restore: (state) => {
        keyWatch.close();
        const isRestart = isFirstImport && !isFirstProcess;
        core.importState(state);
        const isStateIntact = isRestart && this.#checkDurability(core);
        isFirstImport = false;
        this.#resetExpiries(core, state, isRestart);
        keyWatch.open(isStateIntact ? "keep" : "reset");
      },
      openStream: (outbox) => {
        keyWatch.open("reset");
        return this.#openStream(core, outbox);
      },
    });
  }

  /** The oldest election key that has a lease, if any. */
  get oldest(): KeyRecord | undefined {
    return this.keys.oldest;
  }

  /**
   * Runs the checks that follow each request. Keys are not checked until a restarted etcd has
   * restored its state.
   */
  #afterRequest(core: Etcd, isRestored: boolean): void {
    this.#cause = undefined;
    this.#watches.verify(this.#nowMs);
    if (isRestored) this.#checkOldest(core);
    this.#options.onChecked?.(this.#nowMs);
  }

  /** Watches the election keys directly on the state machine, as ground truth. */
  #watchKeys(core: Etcd) {
    const prefix = `${this.#options.prefix}/`;
    const rangeEnd = prefix.slice(0, -1) + String.fromCharCode("/".charCodeAt(0) + 1);
    let stream: WatchStream | undefined;
    return {
      get isOpen() {
        return stream !== undefined;
      },
      /**
       * Opens the watch unless it is already open. Pass "keep" to retain the recorded key history.
       */
      open: (history: "keep" | "reset") => {
        if (stream !== undefined) return;
        const { kvs } = core.range({ key: prefix, rangeEnd });
        if (history === "keep") this.keys.resume(kvs);
        else this.keys.reset(kvs, core.revision);
        this.#watches.clear();
        stream = core.openWatchStream({
          push: (response) => {
            for (const { type, kv } of response.events) {
              if (type === "delete") this.#checkDeletion(kv.key);
              this.keys.append({ type, kv: this.#withOriginalLease(kv), atMs: this.#nowMs });
            }
            return true;
          },
        });
        stream.create({ key: prefix, rangeEnd });
      },
      close: () => {
        stream?.close();
        stream = undefined;
      },
    };
  }

  /**
   * Restores a key's original lease. An election key is named after its lease, so it still belongs
   * to that lease when rewritten without one.
   */
  #withOriginalLease(kv: KeyValue): KeyValue {
    if (kv.lease !== 0n) {
      if (this.#originalLeases.size > 100_000) this.#originalLeases.clear();
      this.#originalLeases.set(kv.key, kv.lease);
      return kv;
    }
    return { ...kv, lease: this.#originalLeases.get(kv.key) ?? 0n };
  }

  #expectExpiry(lease: LeaseId, ttlMs: number): void {
    const dueMs = this.#nowMs + ttlMs;
    const existing = this.#leases.get(lease);
    if (existing === undefined) this.#leases.set(lease, { dueMs });
    else existing.dueMs = dueMs;
  }

  #checkDeletion(key: string): void {
    const record = this.keys.get(key);
    if (record === undefined || record.lease === 0n) return;
    const { lease } = record;
    this.#options.onExercised?.("ownKeyOnly");
    if (this.#cause === "client" && this.#options.isHeldByLiveNode(lease)) {
      this.#report(
        "ownKeyOnly",
        `${describeKey(record)} was deleted, and its holder did not resign`,
      );
    }
    const expected = this.#leases.get(lease);
    if (this.#cause !== "expiry" || expected === undefined) return;
    this.#options.onExercised?.("leaseKept");
    const earlyMs = Math.round(expected.dueMs - this.#nowMs);
    if (earlyMs > toleranceMs) {
      this.#report(
        "leaseKept",
        `${describeKey(record)} went ${earlyMs} ms before its lease expired`,
      );
    }
    this.#leases.delete(lease);
  }

  #checkOldest(core: Etcd): void {
    const { oldest } = this.keys;
    if (oldest === undefined) return;
    if (oldest !== this.#lastOldestKey) this.#options.onExercised?.("leaderKeyHasLease");
    this.#lastOldestKey = oldest;
    const remainingMs = core.leaseRemainingMs(oldest.lease);
    if (remainingMs !== undefined && remainingMs > -overdueMs) return;
    const leaseStatus =
      remainingMs === undefined ? "is gone" : `expired ${Math.round(-remainingMs)} ms ago`;
    this.#reportOnce(
      `${oldest.key} ${oldest.createRevision}`,
      "leaderKeyHasLease",
      `${describeKey(oldest)} leads the queue although its lease ${leaseStatus}`,
    );
  }

  /** Returns true if the restarted etcd has every write that it acknowledged before it stopped. */
  #checkDurability(core: Etcd): boolean {
    const lastShutdown = this.#lastShutdown;
    if (lastShutdown === undefined) return false;
    // An empty store, which is at revision 1, has no writes to lose.
    if (lastShutdown.revision > 1) this.#options.onExercised?.("acknowledgedWriteKept");
    const { hash } = core.hashKv(0);
    if (core.revision >= lastShutdown.revision && hash === lastShutdown.hash) return true;
    this.#report(
      "acknowledgedWriteKept",
      `etcd stopped at revision ${lastShutdown.revision} and started with revision ${core.revision}` +
        (core.revision >= lastShutdown.revision ? " and another history" : ""),
    );
    return false;
  }

  /**
   * Resets the expected expiry times: to the full TTL after a restart, or to the remaining TTL
   * after loading a dump.
   */
  #resetExpiries(core: Etcd, state: EtcdState, isRestart: boolean): void {
    this.#leases.clear();
    for (const { id, grantedTtlSeconds, remainingMs } of state.leases) {
      if (core.leaseRemainingMs(id) === undefined) continue;
      this.#expectExpiry(id, isRestart ? grantedTtlSeconds * 1000 : remainingMs);
    }
  }

  #openStream(core: Etcd, outbox: Outbox): WatchStream {
    const tracker = this.#watches.open(`${this.#options.prefix}/`);
    const push = (response: WatchResponse) => {
      const acceptsMore = outbox.push(response);
      tracker.onResponse(response, acceptsMore);
      return acceptsMore;
    };
    const stream = core.openWatchStream({ push });
    return {
      create: (request) => {
        tracker.onCreate(request, core.revision);
        stream.create(request);
      },
      cancel: (id) => {
        tracker.onCancel(id);
        stream.cancel(id);
      },
      requestProgress: () => stream.requestProgress(),
      resume: () => {
        tracker.onResume();
        stream.resume();
      },
      close: () => {
        tracker.close();
        stream.close();
      },
    };
  }

  #report(invariant: InvariantName, message: string): void {
    this.#options.report({ invariant, message });
  }

  #reportOnce(dedupeKey: string, invariant: InvariantName, message: string): void {
    if (this.#reportedKeys.size > 10_000) this.#reportedKeys = new Set();
    if (this.#reportedKeys.has(dedupeKey)) return;
    this.#reportedKeys.add(dedupeKey);
    this.#report(invariant, message);
  }
}

function describeKey({ key, value }: KeyRecord): string {
  return `the key ${key} of ${value}`;
}
