import type { ChainBlock } from "../chain/block.ts";
import { LedgerError } from "../chain/ledger-error.ts";
import { pointText, type Transaction, type TxOutput } from "../chain/transaction.ts";
import type { Channel } from "../channels/channel.ts";
import { dustLimit } from "../channels/channel-terms.ts";
import {
  anchorOutputs,
  channelKeys,
  delayedScript,
  lockScript,
  spendFunding,
  sweepDelayed,
} from "../channels/channel-transactions.ts";
import type { LedgerEvent } from "./events.ts";
import type { Payments } from "./payments.ts";

/** A request to close a channel. */
export interface CloseRequest {
  readonly channel: Channel;
  readonly by: string;
  /**
   * Whether to close unilaterally with the latest commitment, which delays the initiator's funds.
   */
  readonly isForced: boolean;
  readonly satPerVbyte: bigint;
  /** The script to which a cooperative close pays the initiator. Defaults to its wallet. */
  readonly deliverTo?: string | undefined;
}

/** The ledger functions that `Closings` needs. */
export interface ClosingsDeps {
  readonly emit: (to: string, event: LedgerEvent) => void;
  readonly emitAll: (event: LedgerEvent) => void;
  readonly broadcast: (transaction: Transaction) => void;
  readonly getPayoutScript: (identity: string) => string;
  readonly setLabel: (identity: string, txid: string, label: string) => void;
  readonly payments: Payments;
}

/** The virtual sizes of a cooperative close and of a sweep. */
const vbytes = { close: 168n, sweep: 122n } as const;

/** Runs cooperative and force closes. */
export class Closings {
  readonly #deps: ClosingsDeps;

  constructor(deps: ClosingsDeps) {
    this.#deps = deps;
  }

  close(order: CloseRequest): Transaction {
    const { channel, by, isForced } = order;
    const { point, capacity } = channel.terms;
    // Fail pending HTLCs first, because simulated commitments have no HTLC outputs.
    this.#deps.payments.failThrough(channel);
    const { outputs, payouts } = isForced
      ? this.#forcedOutputs(channel, by)
      : this.#cooperativeOutputs(order);
    const transaction = spendFunding(channelKeys(channel.terms), point, capacity, outputs);
    const { txid } = transaction;
    const wasActive = channel.isActive;
    channel.isActive = false;
    channel.status = "closing";
    channel.closing = {
      txid,
      by,
      isForced,
      payouts,
      height: undefined,
      maturity: undefined,
      isSwept: !isForced,
    };
    if (wasActive) this.#notifyBoth(channel, "INACTIVE_CHANNEL");
    this.#deps.broadcast(transaction);
    return transaction;
  }

  /** Advances a channel's close after a new block. */
  confirm(channel: Channel, { height, transactions }: ChainBlock): void {
    const { closing } = channel;
    if (closing === undefined) return;
    if (closing.height === undefined) {
      if (!transactions.some(({ txid }) => txid === closing.txid)) return;
      closing.height = height;
      closing.maturity = closing.isForced ? height + channel.limitsOf(closing.by).delay : undefined;
      const point = channel.terms.point;
      this.#deps.emitAll({ kind: "graph", change: { kind: "closed", point, channel, height } });
      if (!closing.isForced) this.#notifyClosed(channel);
    }
    if (channel.status === "closing" && height - closing.height + 1 >= channel.closeConfirmations) {
      channel.status = "closed";
      if (closing.isForced) this.#notifyClosed(channel);
      const resolvedSides = closing.isForced ? [channel.peerOf(closing.by)] : bothSides(channel);
      for (const side of resolvedSides) this.#notifyResolved(channel, side);
    }
    if (
      channel.status === "closed" &&
      !closing.isSwept &&
      closing.maturity !== undefined &&
      height >= closing.maturity
    ) {
      this.#sweep(channel);
    }
  }

  /** Returns the outputs of a cooperative close. The funder pays the fee. */
  #cooperativeOutputs({ channel, by, satPerVbyte, deliverTo }: CloseRequest) {
    const fee = satPerVbyte * vbytes.close;
    const { funder, fundee, capacity, sides } = channel.terms;
    const fundeeAmount = channel.balanceOf(fundee) / 1000n;
    const funderAmount = capacity - fundeeAmount - fee;
    if (funderAmount < 0n) throw new LedgerError("insufficientFunds", capacity - fundeeAmount, fee);
    const shares = [
      [funder, funderAmount],
      [fundee, fundeeAmount],
    ] as const;
    return this.#payOut(
      shares,
      (side) => sides?.get(side)?.closeScript ?? (side === by ? deliverTo : undefined),
    );
  }

  #payOut(
    shares: readonly (readonly [identity: string, amount: bigint])[],
    getScript?: (identity: string) => string | undefined,
  ) {
    const nonDustShares = shares.filter(([, amount]) => amount >= dustLimit);
    const outputs = nonDustShares.map(
      ([identity, amount]): TxOutput => ({
        amount,
        script: getScript?.(identity) ?? this.#deps.getPayoutScript(identity),
      }),
    );
    return { outputs, payouts: new Map(nonDustShares) };
  }

  /** Returns the outputs of a force close. The initiator's output is delayed. */
  #forcedOutputs(channel: Channel, by: string) {
    const keys = channelKeys(channel.terms);
    const toLocal = channel.balanceOf(by) / 1000n;
    const toRemote = this.#payOut([
      [channel.peerOf(by), channel.balanceOf(channel.peerOf(by)) / 1000n],
    ]);
    const delayedOutput = {
      amount: toLocal,
      script: lockScript(delayedScript(keys, channel.limitsOf(by).delay)),
    };
    const outputs = [
      ...(toLocal >= dustLimit ? [delayedOutput] : []),
      ...toRemote.outputs,
      ...anchorOutputs(keys, channel.anchor),
    ];
    return { outputs, payouts: new Map([...toRemote.payouts, [by, toLocal]]) };
  }

  /** Sweeps the delayed output to the initiator's wallet. */
  #sweep(channel: Channel): void {
    const { closing, terms } = channel;
    if (closing === undefined) return;
    closing.isSwept = true;
    const amount = closing.payouts.get(closing.by) ?? 0n;
    if (amount >= dustLimit + vbytes.sweep) {
      const output = {
        amount: amount - vbytes.sweep,
        script: this.#deps.getPayoutScript(closing.by),
      };
      const coin = { txid: closing.txid, index: 0, amount };
      const { delay } = channel.limitsOf(closing.by);
      const sweep = sweepDelayed(channelKeys(terms), delay, coin, output);
      this.#deps.setLabel(closing.by, sweep.txid, "0:sweep");
      this.#deps.broadcast(sweep);
    }
    this.#notifyResolved(channel, closing.by);
  }

  #notifyClosed(channel: Channel): void {
    this.#notifyBoth(channel, "CLOSED_CHANNEL");
    for (const side of bothSides(channel)) this.#deps.emit(side, { kind: "backup" });
  }

  #notifyResolved(channel: Channel, side: string): void {
    this.#deps.emit(side, { kind: "channel", change: "FULLY_RESOLVED_CHANNEL", channel });
  }

  #notifyBoth(channel: Channel, change: "INACTIVE_CHANNEL" | "CLOSED_CHANNEL"): void {
    for (const side of bothSides(channel))
      this.#deps.emit(side, { kind: "channel", change, channel });
  }
}

function bothSides({ terms }: Channel): readonly string[] {
  return [terms.fundee, terms.funder];
}

/** Returns a channel's funding outpoint as `txid:index`. */
export function channelPoint({ terms }: Channel): string {
  return pointText(terms.point);
}
