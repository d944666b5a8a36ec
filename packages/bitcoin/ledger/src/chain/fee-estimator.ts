import { type StateTables, valueTable } from "../state/state-table.ts";
import { LedgerError } from "./ledger-error.ts";

/** The minimum relay fee rate, in sat/kw. Mirrors: lnd chainfee.FeePerKwFloor. */
export const floorSatPerKw = 253n;
/** The commitment fee rate until a rate is set, in sat/kw. */
export const defaultCommitmentSatPerKw = 500n;
const satPerKwPerVbyte = 250;
const maxSatPerVbyte = 10_000;

/**
 * The fee estimates that all nodes of a lab share. Until a rate is set, transactions pay the
 * minimum relay fee and commitments pay 500 sat/kw.
 *
 * @example
 * ledger.fees.setRate(25); // What lnd estimates with bitcoind on regtest.
 * ledger.fees.satPerKw; // 6250n
 */
export class FeeEstimator {
  #rate: number | undefined;

  /** The rate that was set, in sat/vbyte, or undefined for the default estimates. */
  get rate(): number | undefined {
    return this.#rate;
  }

  /** The estimate for every confirmation target, in satoshis per 1,000 weight units. */
  get satPerKw(): bigint {
    const satPerKw = BigInt(Math.floor((this.#rate ?? 0) * satPerKwPerVbyte));
    return satPerKw > floorSatPerKw ? satPerKw : floorSatPerKw;
  }

  /**
   * Sets the estimate in sat/vbyte, or restores the default if it is undefined. Open channels keep
   * their commitment fee rate. Throws a LedgerError if the rate is out of range.
   */
  setRate(satPerVbyte: number | undefined): void {
    if (satPerVbyte !== undefined && !(satPerVbyte >= 1 && satPerVbyte <= maxSatPerVbyte)) {
      throw new LedgerError("feeRate", satPerVbyte, maxSatPerVbyte);
    }
    this.#rate = satPerVbyte;
  }

  /** Returns the state to save. */
  stateTables(): StateTables {
    return {
      feeRate: valueTable(
        () => this.#rate,
        (rate) => this.setRate(rate),
      ),
    };
  }

  /**
   * Returns the commitment fee rate of a new channel, in sat/kw. Channels with anchors are capped
   * at `maxAnchorSatPerVbyte`, which is lnd's `--max-commit-fee-rate-anchors`.
   */
  commitmentSatPerKw(hasAnchors: boolean, maxAnchorSatPerVbyte = 10): bigint {
    const estimate = this.#rate === undefined ? defaultCommitmentSatPerKw : this.satPerKw;
    const max = BigInt(maxAnchorSatPerVbyte * satPerKwPerVbyte);
    return hasAnchors && estimate > max ? max : estimate;
  }
}
