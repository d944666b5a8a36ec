import { type StateTables, TrackedMap } from "../state/state-table.ts";
import { type Outpoint, pointText } from "./transaction.ts";

/** A lock on a UTXO, as created by lnd's LeaseOutput. */
export interface CoinLease {
  readonly outpoint: Outpoint;
  /** The hex-encoded lease ID. */
  readonly id: string;
  /** The expiry, in Unix milliseconds. */
  readonly untilMs: number;
  /** If set, the lease does not expire, and ends once its coin's spend has this many confirmations. */
  readonly spendConfirmations?: number;
}

/** The leased coins of all wallets. Coin selection skips them. */
export class Leases {
  readonly #unixNow: () => number;
  readonly #leases = new TrackedMap<CoinLease>();

  constructor(unixNow: () => number) {
    this.#unixNow = unixNow;
  }

  /** Returns a coin's lease, unless it has none or the lease has expired. */
  of(outpoint: Outpoint): CoinLease | undefined {
    if (this.#leases.size === 0) return undefined;
    const lease = this.#leases.get(pointText(outpoint));
    if (lease === undefined || lease.spendConfirmations || lease.untilMs > this.#unixNow())
      return lease;
    this.#leases.delete(pointText(outpoint));
    return undefined;
  }

  /** Returns the leases that have not expired, including those of spent coins. */
  list(): readonly CoinLease[] {
    return [...this.#leases.values()].flatMap(({ outpoint }) => this.of(outpoint) ?? []);
  }

  set(lease: CoinLease): void {
    this.#leases.set(pointText(lease.outpoint), lease);
  }

  /** Returns the state to save. */
  stateTables(): StateTables {
    return { leases: this.#leases };
  }

  release(outpoint: Outpoint): void {
    this.#leases.delete(pointText(outpoint));
  }
}
