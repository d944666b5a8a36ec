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

/** A broken invariant, and how it was detected. */
export interface DetectedViolation {
  readonly invariant: InvariantName;
  readonly message: string;
}

/** What checking etcd needs. */
export interface EtcdCheckerOptions {
  /** Namespace and prefix of the election, concatenated; other keys are ignored. */
  readonly prefix: string;
  /** Called for each violation. */
  readonly report: (violation: DetectedViolation) => void;
  /** Whether a running node of the cluster holds this lease and is not about to resign. */
  readonly isHeldFirmly: (lease: LeaseId) => boolean;
  /** Called after each request and whenever etcd's time has advanced, with its time in milliseconds. */
  readonly onChecked?: (nowMs: number) => void;
}

/** How much too early a lease may seem to end: the rounding of timers. */
const toleranceMs = 2;
/** A lease that is overdue by more was forgotten: etcd checks every 500 ms, and ends 500 at a time. */
const overdueMs = 5000;

/**
 * Wraps etcd's core: sees every request with its response, and the changes of the election's keys as the core reports
 * them. It costs little: what concerns neither the election's keys nor leases is forwarded.
 */
export class EtcdChecker {
  readonly keys = new KeyLog();
  readonly #options: EtcdCheckerOptions;
  readonly #watches: WatchChecker;
  readonly #leases = new Map<LeaseId, { dueMs: number }>();
  /** The lease of each key when it was created. */
  readonly #origins = new Map<string, LeaseId>();
  #nowMs = 0;
  #cause: ChangeCause | undefined;
  /** The history when the last process ended. */
  #left: { readonly revision: number; readonly hash: number } | undefined;
  #breached = new Set<string>();

  constructor(options: EtcdCheckerOptions) {
    this.#options = options;
    this.#watches = new WatchChecker(this.keys, (message) =>
      this.#report("watchComplete", message),
    );
  }

  /** Wraps the core of a new process of etcd. */
  wrapCore(core: Etcd): Etcd {
    const truth = this.#follow(core);
    const isFirst = this.#left === undefined;
    let isFresh = true;
    return new ObservedEtcd(core, {
      advance: (nowMs) => {
        this.#nowMs = nowMs;
        this.#cause = "expiry";
        try {
          core.advance(nowMs);
        } finally {
          this.#endTurn(core, truth.isOpen);
        }
      },
      during: (cause, work) => {
        truth.open("new");
        this.#cause = cause;
        try {
          return work();
        } finally {
          this.#endTurn(core, true);
        }
      },
      promised: (lease, ttlSeconds) => this.#promise(lease, ttlSeconds * 1000),
      revoked: (lease) => this.#leases.delete(lease),
      left: () => {
        this.#left = { revision: core.revision, hash: core.hashKv(0).hash };
      },
      restore: (state) => {
        truth.close();
        const isRestart = isFresh && !isFirst;
        core.importState(state);
        const isSame = isRestart && this.#compare(core);
        isFresh = false;
        this.#restore(core, state, isRestart);
        truth.open(isSame ? "same" : "new");
      },
      openStream: (outbox) => {
        truth.open("new");
        return this.#openStream(core, outbox);
      },
    });
  }

  /** The first key in the election; undefined when no key has a lease. */
  get oldest(): KeyRecord | undefined {
    return this.keys.oldest;
  }

  /** A new process that has not restored its state yet is not compared with the keys of the last one. */
  #endTurn(core: Etcd, isRestored: boolean): void {
    this.#cause = undefined;
    this.#watches.settle(this.#nowMs);
    if (isRestored) this.#checkOldest(core);
    this.#options.onChecked?.(this.#nowMs);
  }

  /** The changes of the election's keys, from the core itself. */
  #follow(core: Etcd) {
    const prefix = `${this.#options.prefix}/`;
    const rangeEnd = prefix.slice(0, -1) + String.fromCharCode("/".charCodeAt(0) + 1);
    let stream: WatchStream | undefined;
    return {
      get isOpen() {
        return stream !== undefined;
      },
      /** Has no effect if it is already open. The same process keeps the history of the election. */
      open: (process: "same" | "new") => {
        if (stream !== undefined) return;
        const { kvs } = core.range({ key: prefix, rangeEnd });
        if (process === "same") this.keys.resume(kvs);
        else this.keys.reset(kvs, core.revision);
        this.#watches.forget();
        stream = core.openWatchStream({
          push: (response) => {
            for (const { type, kv } of response.events) {
              if (type === "delete") this.#judgeDeletion(kv.key);
              this.keys.append({ type, kv: this.#asMade(kv), atMs: this.#nowMs });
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

  /** A contender's key contains its lease's id: a key that was written again without the lease still belongs to it. */
  #asMade(kv: KeyValue): KeyValue {
    if (kv.lease !== 0n) {
      if (this.#origins.size > 100_000) this.#origins.clear();
      this.#origins.set(kv.key, kv.lease);
      return kv;
    }
    return { ...kv, lease: this.#origins.get(kv.key) ?? 0n };
  }

  #promise(lease: LeaseId, ttlMs: number): void {
    const dueMs = this.#nowMs + ttlMs;
    const known = this.#leases.get(lease);
    if (known === undefined) this.#leases.set(lease, { dueMs });
    else known.dueMs = dueMs;
  }

  #judgeDeletion(key: string): void {
    const record = this.keys.get(key);
    if (record === undefined || record.lease === 0n) return;
    const { lease } = record;
    if (this.#cause === "client" && this.#options.isHeldFirmly(lease)) {
      this.#report("ownKeyOnly", `${describe(record)} was deleted, and its holder did not resign`);
    }
    const promised = this.#leases.get(lease);
    if (this.#cause !== "expiry" || promised === undefined) return;
    const earlyMs = Math.round(promised.dueMs - this.#nowMs);
    if (earlyMs > toleranceMs) {
      this.#report(
        "leaseKept",
        `${describe(record)} went ${earlyMs} ms before its lease's time was over`,
      );
    }
    this.#leases.delete(lease);
  }

  #checkOldest(core: Etcd): void {
    const { oldest } = this.keys;
    if (oldest === undefined) return;
    const leftMs = core.leaseRemainingMs(oldest.lease);
    if (leftMs !== undefined && leftMs > -overdueMs) return;
    const how = leftMs === undefined ? "is gone" : `expired ${Math.round(-leftMs)} ms ago`;
    this.#reportOnce(
      `${oldest.key} ${oldest.createRevision}`,
      "leaderKeyHasLease",
      `${describe(oldest)} leads the queue although its lease ${how}`,
    );
  }

  /** Whether a new process has everything that the last one had acknowledged. */
  #compare(core: Etcd): boolean {
    const left = this.#left;
    if (left === undefined) return false;
    const { hash } = core.hashKv(0);
    if (core.revision >= left.revision && hash === left.hash) return true;
    this.#report(
      "acknowledgedWriteKept",
      `etcd stopped at revision ${left.revision} and started with revision ${core.revision}` +
        (core.revision >= left.revision ? " and another history" : ""),
    );
    return false;
  }

  /** After a restart every lease has its whole TTL; in a state that was loaded, what it had left. */
  #restore(core: Etcd, state: EtcdState, isRestart: boolean): void {
    this.#leases.clear();
    for (const { id, grantedTtlSeconds, remainingMs } of state.leases) {
      if (core.leaseRemainingMs(id) === undefined) continue;
      this.#promise(id, isRestart ? grantedTtlSeconds * 1000 : remainingMs);
    }
  }

  #openStream(core: Etcd, outbox: Outbox): WatchStream {
    const watched = this.#watches.open(`${this.#options.prefix}/`);
    const push = (response: WatchResponse) => {
      const takesMore = outbox.push(response);
      watched.reported(response, takesMore);
      return takesMore;
    };
    const stream = core.openWatchStream({ push });
    return {
      create: (request) => {
        watched.asked(request, core.revision);
        stream.create(request);
      },
      cancel: (id) => {
        watched.canceled(id);
        stream.cancel(id);
      },
      requestProgress: () => stream.requestProgress(),
      resume: () => {
        watched.resumed();
        stream.resume();
      },
      close: () => {
        watched.close();
        stream.close();
      },
    };
  }

  #report(invariant: InvariantName, message: string): void {
    this.#options.report({ invariant, message });
  }

  #reportOnce(about: string, invariant: InvariantName, message: string): void {
    if (this.#breached.size > 10_000) this.#breached = new Set();
    if (this.#breached.has(about)) return;
    this.#breached.add(about);
    this.#report(invariant, message);
  }
}

function describe({ key, value }: KeyRecord): string {
  return `the key ${key} of ${value}`;
}
