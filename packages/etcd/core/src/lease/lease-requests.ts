import type { AlarmStore } from "../alarm/alarm-store.ts";
import type { Access } from "../auth/access.ts";
import type { LeaseId } from "../common/requests.ts";
import type { LeaseGrantResponse, LeaseTimeToLiveResponse } from "../common/responses.ts";
import type { StoreCounters } from "../common/store-counters.ts";
import type { WriteTxn } from "../mvcc/write-txn.ts";
import type { Lessor } from "./lessor.ts";

export interface LeaseRequestsDeps {
  readonly lessor: Lessor;
  readonly access: Access;
  readonly alarms: AlarmStore;
  readonly counters: StoreCounters;
  /** Counts a request as a proposal and runs it. */
  readonly propose: <R>(operation: "LeaseGrant" | "LeaseRevoke", apply: () => R) => R;
  /** Changes keys and notifies their watchers. */
  readonly write: <R>(apply: (txn: WriteTxn) => R) => R;
}

/** Handles clients' lease requests. It checks the caller's permissions and updates the counters. */
export class LeaseRequests {
  readonly #deps: LeaseRequestsDeps;

  constructor(deps: LeaseRequestsDeps) {
    this.#deps = deps;
  }

  grant(id: LeaseId, ttlSeconds: number): LeaseGrantResponse {
    const { access, alarms, lessor, counters, propose } = this.#deps;
    access.requireLogin();
    return propose("LeaseGrant", () => {
      alarms.requireWritable();
      const granted = lessor.grant(id, ttlSeconds);
      counters.leasesGranted += 1;
      return granted;
    });
  }

  revoke(id: LeaseId): void {
    const { access, alarms, propose } = this.#deps;
    access.requireLogin();
    propose("LeaseRevoke", () => {
      alarms.requireNotCorrupt();
      access.requireWriteLease(id);
      this.#end(id);
    });
  }

  keepAlive(id: LeaseId): number {
    const { access, lessor, counters } = this.#deps;
    access.requireLogin();
    access.requireWriteLease(id);
    // An expired lease cannot be renewed, even if it has not been removed yet.
    if (lessor.remainingMs(id) === 0) access.asServer(() => this.revoke(id));
    const ttlSeconds = lessor.renew(id);
    if (ttlSeconds > 0) counters.leasesRenewed += 1;
    return ttlSeconds;
  }

  timeToLive(id: LeaseId, withKeys: boolean): LeaseTimeToLiveResponse {
    const { access, lessor } = this.#deps;
    access.requireLogin();
    if (withKeys) access.requireReadLease(id);
    return lessor.timeToLive(id, withKeys);
  }

  list(): LeaseId[] {
    const { access, lessor } = this.#deps;
    access.requireLogin();
    const ids = lessor.ids();
    for (const id of ids) access.requireReadLease(id);
    return ids;
  }

  /**
   * Revokes up to `limit` expired leases on behalf of the server. A corrupt store accepts no
   * writes, so it revokes none.
   */
  expire(limit: number): void {
    const { access, alarms, lessor, counters } = this.#deps;
    for (let expired = 0; expired < limit && !alarms.isCorrupt; expired++) {
      const id = lessor.expired;
      if (id === undefined) return;
      access.asServer(() => this.revoke(id));
      counters.leasesExpired += 1;
    }
  }

  #end(id: LeaseId): void {
    const { lessor, counters, write } = this.#deps;
    const keys = lessor.sortedLeaseKeys(id);
    write((txn) => {
      for (const key of keys) {
        txn.delete(key);
        txn.counters.countDelete();
      }
      lessor.end(id);
    });
    counters.leasesRevoked += 1;
  }
}
