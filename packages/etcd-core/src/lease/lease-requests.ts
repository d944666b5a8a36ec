import type { AlarmStore } from "../alarm/alarm-store.ts";
import type { Access } from "../auth/access.ts";
import type { LeaseId } from "../common/requests.ts";
import type { LeaseGrantResponse, LeaseTimeToLiveResponse } from "../common/responses.ts";
import type { StoreCounters } from "../common/store-counters.ts";
import type { WriteTxn } from "../mvcc/write-txn.ts";
import type { Lessor } from "./lessor.ts";

export interface LeaseRequestsParts {
  readonly lessor: Lessor;
  readonly access: Access;
  readonly alarms: AlarmStore;
  readonly tally: StoreCounters;
  /** Counts a request as a proposal and runs it. */
  readonly propose: <R>(operation: "LeaseGrant" | "LeaseRevoke", apply: () => R) => R;
  /** Changes keys and notifies their watchers. */
  readonly write: <R>(apply: (txn: WriteTxn) => R) => R;
}

/** The lease requests of clients: counted, and checked against the caller's permissions. */
export class LeaseRequests {
  readonly #parts: LeaseRequestsParts;

  constructor(parts: LeaseRequestsParts) {
    this.#parts = parts;
  }

  grant(id: LeaseId, ttlSeconds: number): LeaseGrantResponse {
    const { access, alarms, lessor, tally, propose } = this.#parts;
    access.requireLogin();
    return propose("LeaseGrant", () => {
      alarms.requireRoom();
      const granted = lessor.grant(id, ttlSeconds);
      tally.leasesGranted += 1;
      return granted;
    });
  }

  revoke(id: LeaseId): void {
    const { access, alarms, propose } = this.#parts;
    access.requireLogin();
    propose("LeaseRevoke", () => {
      alarms.requireSound();
      access.requireWriteLease(id);
      this.#end(id);
    });
  }

  keepAlive(id: LeaseId): number {
    const { access, lessor, tally } = this.#parts;
    access.requireLogin();
    access.requireWriteLease(id);
    // An expired lease cannot be renewed, even if it has not been removed yet.
    if (lessor.remainingMs(id) === 0) access.asServer(() => this.revoke(id));
    const ttlSeconds = lessor.renew(id);
    if (ttlSeconds > 0) tally.leasesRenewed += 1;
    return ttlSeconds;
  }

  timeToLive(id: LeaseId, withKeys: boolean): LeaseTimeToLiveResponse {
    const { access, lessor } = this.#parts;
    access.requireLogin();
    if (withKeys) access.requireReadLease(id);
    return lessor.timeToLive(id, withKeys);
  }

  list(): LeaseId[] {
    const { access, lessor } = this.#parts;
    access.requireLogin();
    const ids = lessor.ids();
    for (const id of ids) access.requireReadLease(id);
    return ids;
  }

  /**
   * Ends at most this many expired leases, as the server. Ending a lease is a write, and a store that is known to be
   * corrupt accepts none.
   */
  expire(most: number): void {
    const { access, alarms, lessor, tally } = this.#parts;
    for (let expired = 0; expired < most && !alarms.isCorrupt; expired++) {
      const id = lessor.expired;
      if (id === undefined) return;
      access.asServer(() => this.revoke(id));
      tally.leasesExpired += 1;
    }
  }

  #end(id: LeaseId): void {
    const { lessor, tally, write } = this.#parts;
    const keys = lessor.keysOf(id);
    write((txn) => {
      for (const key of keys) {
        txn.delete(key);
        txn.tally.countDelete();
      }
      lessor.end(id);
    });
    tally.leasesRevoked += 1;
  }
}
