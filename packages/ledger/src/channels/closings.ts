import type { ChainBlock } from "../chain/block.ts";
import { pointText, type Transaction, type TxOutput } from "../chain/transaction.ts";
import type { LedgerEvent } from "../events.ts";
import { LedgerError } from "../ledger-error.ts";
import type { Payments } from "../payments.ts";
import type { Channel } from "./channel.ts";
import { dustLimit } from "./channel-terms.ts";
import {
  anchorOutputs,
  channelKeys,
  delayedScript,
  lockScript,
  spendFunding,
  sweepDelayed,
} from "./channel-transactions.ts";

/** Who closes which channel, and how. */
export interface CloseOrder {
  readonly channel: Channel;
  readonly by: string;
  /** Alone, with the last commitment: its own part comes later. */
  readonly isForced: boolean;
  readonly satPerVbyte: bigint;
  /** The script that a cooperative close pays the closing side to. Default: its wallet. */
  readonly deliverTo?: string | undefined;
}

/** What closing needs of the ledger. */
export interface ClosingsParts {
  readonly emit: (to: string, event: LedgerEvent) => void;
  readonly emitAll: (event: LedgerEvent) => void;
  readonly broadcast: (transaction: Transaction) => void;
  readonly payoutOf: (identity: string) => string;
  readonly setLabel: (identity: string, txid: string, label: string) => void;
  readonly payments: Payments;
}

/** The size of a transaction that closes a channel together, and of one that sweeps an output. */
const vbytes = { close: 168n, sweep: 122n } as const;

/** Ends channels: together at once, or alone with a wait. */
export class Closings {
  readonly #parts: ClosingsParts;

  constructor(parts: ClosingsParts) {
    this.#parts = parts;
  }

  close(order: CloseOrder): Transaction {
    const { channel, by, isForced } = order;
    const { point, capacity } = channel.terms;
    // What is locked goes back first: the simulated commitments have no outputs for it.
    this.#parts.payments.failThrough(channel);
    const { outputs, payouts } = isForced
      ? this.#forcedOutputs(channel, by)
      : this.#sharedOutputs(order);
    const transaction = spendFunding(channelKeys(channel.terms), point, capacity, outputs);
    const { txid } = transaction;
    const wasActive = channel.isActive;
    channel.isActive = false;
    channel.status = "closing";
    channel.closing = {
      ...{ txid, by, isForced, payouts },
      ...{ height: undefined, maturity: undefined, isSwept: !isForced },
    };
    if (wasActive) this.#notifyBoth(channel, "INACTIVE_CHANNEL");
    this.#parts.broadcast(transaction);
    return transaction;
  }

  /** Goes on with a close when a block was found. */
  confirm(channel: Channel, { height, transactions }: ChainBlock): void {
    const { closing } = channel;
    if (closing === undefined) return;
    if (closing.height === undefined) {
      if (!transactions.some(({ txid }) => txid === closing.txid)) return;
      closing.height = height;
      closing.maturity = closing.isForced ? height + channel.limitsOf(closing.by).delay : undefined;
      const point = channel.terms.point;
      this.#parts.emitAll({ kind: "graph", change: { kind: "closed", point, channel, height } });
      if (!closing.isForced) this.#notifyClosed(channel);
    }
    if (channel.status === "closing" && height - closing.height + 1 >= channel.closeConfirmations) {
      channel.status = "closed";
      if (closing.isForced) this.#notifyClosed(channel);
      const resolved = closing.isForced ? [channel.peerOf(closing.by)] : sidesOf(channel);
      for (const side of resolved) this.#notifyResolved(channel, side);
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

  /** Both get their part at once; the funder pays the fee. */
  #sharedOutputs({ channel, by, satPerVbyte, deliverTo }: CloseOrder) {
    const fee = satPerVbyte * vbytes.close;
    const { funder, fundee, capacity, sides } = channel.terms;
    const other = channel.balanceOf(fundee) / 1000n;
    const own = capacity - other - fee;
    if (own < 0n) throw new LedgerError("insufficientFunds", capacity - other, fee);
    const parts = [
      [funder, own],
      [fundee, other],
    ] as const;
    return this.#payOut(
      parts,
      (side) => sides?.get(side)?.closeScript ?? (side === by ? deliverTo : undefined),
    );
  }

  #payOut(
    parts: readonly (readonly [identity: string, amount: bigint])[],
    scriptOf?: (identity: string) => string | undefined,
  ) {
    const paid = parts.filter(([, amount]) => amount >= dustLimit);
    const outputs = paid.map(
      ([identity, amount]): TxOutput => ({
        amount,
        script: scriptOf?.(identity) ?? this.#parts.payoutOf(identity),
      }),
    );
    return { outputs, payouts: new Map(paid) };
  }

  /** The other side is paid at once, the one who breaks the channel after its delay. */
  #forcedOutputs(channel: Channel, by: string) {
    const keys = channelKeys(channel.terms);
    const own = channel.balanceOf(by) / 1000n;
    const other = this.#payOut([
      [channel.peerOf(by), channel.balanceOf(channel.peerOf(by)) / 1000n],
    ]);
    const delayed = {
      amount: own,
      script: lockScript(delayedScript(keys, channel.limitsOf(by).delay)),
    };
    const outputs = [
      ...(own >= dustLimit ? [delayed] : []),
      ...other.outputs,
      ...anchorOutputs(keys, channel.anchor),
    ];
    return { outputs, payouts: new Map([...other.payouts, [by, own]]) };
  }

  /** The delayed part comes into the wallet of the one who broke the channel. */
  #sweep(channel: Channel): void {
    const { closing, terms } = channel;
    if (closing === undefined) return;
    closing.isSwept = true;
    const amount = closing.payouts.get(closing.by) ?? 0n;
    if (amount >= dustLimit + vbytes.sweep) {
      const output = { amount: amount - vbytes.sweep, script: this.#parts.payoutOf(closing.by) };
      const coin = { txid: closing.txid, index: 0, amount };
      const { delay } = channel.limitsOf(closing.by);
      const sweep = sweepDelayed(channelKeys(terms), delay, coin, output);
      this.#parts.setLabel(closing.by, sweep.txid, "0:sweep");
      this.#parts.broadcast(sweep);
    }
    this.#notifyResolved(channel, closing.by);
  }

  #notifyClosed(channel: Channel): void {
    this.#notifyBoth(channel, "CLOSED_CHANNEL");
    for (const side of sidesOf(channel)) this.#parts.emit(side, { kind: "backup" });
  }

  #notifyResolved(channel: Channel, side: string): void {
    this.#parts.emit(side, { kind: "channel", change: "FULLY_RESOLVED_CHANNEL", channel });
  }

  #notifyBoth(channel: Channel, change: "INACTIVE_CHANNEL" | "CLOSED_CHANNEL"): void {
    for (const side of sidesOf(channel))
      this.#parts.emit(side, { kind: "channel", change, channel });
  }
}

function sidesOf({ terms }: Channel): readonly string[] {
  return [terms.fundee, terms.funder];
}

/** The text of a channel's point. */
export function channelPoint({ terms }: Channel): string {
  return pointText(terms.point);
}
