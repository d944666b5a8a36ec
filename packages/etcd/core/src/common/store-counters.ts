/** Totals since the store was created, counted as etcd counts them for its metrics. */
export interface EtcdTotals {
  /** Reads: requests, compares, and lookups of previous records before a write. */
  readonly ranges: number;
  readonly puts: number;
  /** Delete requests, even if the key did not exist, plus one for each key of an expired lease. */
  readonly deletes: number;
  /** Transactions with more than one read, put or delete. */
  readonly txns: number;
  /** Bytes of keys and values in puts. */
  readonly putBytes: number;
  readonly leasesGranted: number;
  /** Revoked leases, including expired leases. */
  readonly leasesRevoked: number;
  readonly leasesExpired: number;
  readonly leasesRenewed: number;
  /** Records freed by compactions. */
  readonly compactedRecords: number;
}

/** The counters behind the totals. Mirrors: etcd server/storage/mvcc/metrics_txn.go. */
export class StoreCounters implements EtcdTotals {
  ranges = 0;
  puts = 0;
  deletes = 0;
  txns = 0;
  putBytes = 0;
  leasesGranted = 0;
  leasesRevoked = 0;
  leasesExpired = 0;
  leasesRenewed = 0;
  compactedRecords = 0;
  #inGroup = 0;

  countRange(): void {
    this.ranges += 1;
    this.#inGroup += 1;
  }

  countPut(bytes: number): void {
    this.puts += 1;
    this.putBytes += bytes;
    this.#inGroup += 1;
  }

  countDelete(): void {
    this.deletes += 1;
    this.#inGroup += 1;
  }

  /** Ends a group of operations. */
  endGroup(): void {
    if (this.#inGroup > 1) this.txns += 1;
    this.#inGroup = 0;
  }
}
