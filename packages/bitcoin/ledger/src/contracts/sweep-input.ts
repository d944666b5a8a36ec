import type { Unlock } from "../chain/sign-inputs.ts";
import type { Outpoint, TxOutput } from "../chain/transaction.ts";

/** How much a sweep may cost, and how urgent it is. Rates are in sat/kw. */
export interface SweepParams {
  /** The maximum fee, in satoshis. */
  readonly budget: bigint;
  /** The height by which it should confirm. Default: 1008 blocks after it matures. */
  readonly deadline?: number | undefined;
  /** The first fee rate to try. Default: the estimate for the deadline. */
  readonly startingRate?: bigint | undefined;
  /** Whether to publish now instead of at the next block. */
  readonly isImmediate?: boolean;
}

/** An output that a node offers to its sweeper. */
export interface SweepRequest extends Outpoint, TxOutput, SweepParams {
  /** lnd's name for the witness. */
  readonly witnessType: string;
  /** The worst-case size of the witness in bytes. Omitted for wallet coins. */
  readonly witnessSize?: number;
  /** Omitted for wallet coins, whose keys stay in the wallet. */
  readonly unlock?: Unlock;
  /** The height from which the CSV delay counts. */
  readonly heightHint: number;
  /** The CSV delay in blocks. Default: 0. */
  readonly delay?: number;
  /** The absolute locktime that the spending transaction needs. */
  readonly lockTime?: number | undefined;
  /** The output that a presigned second-level transaction must pay. */
  readonly requiredOutput?: TxOutput | undefined;
  /** The channel point of an anchor. Anchors are never batched. */
  readonly anchorOf?: string;
}

/** An output whose sweep has not confirmed yet. */
export interface PendingSweep extends SweepRequest {
  readonly deadline: number;
  readonly attempts: number;
  /**
   * The height at which an anchor proved too small to pay for its own sweep. lnd retries it at
   * every block, with the same result, so those attempts are only counted.
   */
  readonly stalledAt?: number | undefined;
  /** The latest sweep transaction, with its fee in satoshis and its rate in sat/kw. */
  readonly published?:
    | { readonly txid: string; readonly fee: bigint; readonly rate: bigint }
    | undefined;
  /** Whether the parameters have changed since `published`, so that it must be replaced. */
  readonly isBumped: boolean;
}

/** Returns the height at which an output unlocks. Mirrors: lnd sweep.SweeperInput.isMature. */
export function maturityHeight(request: SweepRequest, height: number): number {
  const { lockTime = 0, heightHint, delay = 0 } = request;
  return height < lockTime ? lockTime : heightHint + delay;
}

/** Whether the block after `height` may spend an output. */
export function isMature(request: SweepRequest, height: number): boolean {
  const { lockTime = 0, heightHint, delay = 0 } = request;
  return height >= lockTime && height + 1 >= heightHint + delay;
}
