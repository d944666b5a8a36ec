import type { ChainBlock } from "../chain/block.ts";
import type { FeeEstimator } from "../chain/fee-estimator.ts";
import { LedgerError } from "../chain/ledger-error.ts";
import { sumAmounts } from "../chain/spend.ts";
import { pointText, type Transaction } from "../chain/transaction.ts";
import type { Channel, Htlc } from "../channels/channel.ts";
import { channelKeys, spendFunding } from "../channels/channel-transactions.ts";
import type { Closing } from "../channels/closing.ts";
import { buildCommitment } from "../channels/commitment.ts";
import {
  type CloseOptions,
  type ClosePlan,
  planCooperativeClose,
} from "../channels/cooperative-close.ts";
import type { ChannelPolicy } from "../channels/policy.ts";
import { listContracts, listDustHtlcs } from "../contracts/list-contracts.ts";
import { Resolver, type ResolverDeps } from "../contracts/resolver.ts";
import { toFinalEvent } from "./circuit.ts";
import type { ChannelChange, LedgerEvent } from "./events.ts";
import type { LedgerNode } from "./ledger-node.ts";
import type { Payments } from "./payments.ts";

/** A request to close a channel. */
export interface CloseRequest extends CloseOptions {
  readonly channel: Channel;
  readonly by: string;
  /**
   * Whether to close unilaterally with the latest commitment, which delays the initiator's funds.
   */
  readonly isForced: boolean;
  /** The fee rate that the initiator of a cooperative close proposes. */
  readonly satPerVbyte: bigint;
  /** The same rate in satoshis per 1000 weight units. Overrides `satPerVbyte`. */
  readonly satPerKw?: bigint;
}

/** The ledger functions that `Closings` needs. */
export interface ClosingsDeps
  extends Omit<ResolverDeps, "onOutgoingResolved" | "onIncomingResolved"> {
  readonly emit: (to: string, event: LedgerEvent) => void;
  readonly emitAll: (event: LedgerEvent) => void;
  readonly getPayoutScript: (identity: string) => string;
  readonly getOnlineNode: (identity: string) => LedgerNode | undefined;
  readonly setPolicy: (channel: Channel, from: string, policy: ChannelPolicy) => void;
  readonly onClosing: (channel: Channel) => void;
  /** Drops the connection between two nodes, which they may restore later. */
  readonly hangUp: (by: string, peer: string) => void;
  readonly fees: FeeEstimator;
  readonly payments: Payments;
}

/** Runs cooperative and force closes. */
export class Closings {
  readonly #deps: ClosingsDeps;

  constructor(deps: ClosingsDeps) {
    this.#deps = deps;
  }

  /** Makes the peer force close a channel whose state `side` has lost. */
  recover(channel: Channel, side: string): void {
    this.#forceClose(channel, channel.peerOf(side), true);
  }

  /**
   * Lets each online node force close the channels in which it is about to lose an HTLC that it has
   * settled, or has offered an expired, unanswered one.
   */
  closeExpired(height: number): void {
    const { channels, payments, getOnlineNode } = this.#deps;
    const expired = [...payments.listStuck(height)];
    for (const channel of channels.all) {
      for (const htlc of channel.htlcs) {
        if (htlc.preimage === undefined || channel.closing !== undefined) continue;
        const receiver = channel.peerOf(htlc.from);
        const delta = getOnlineNode(receiver)?.incomingBroadcastDelta;
        const hasChannel = !channel.lostBy.has(receiver);
        if (delta !== undefined && hasChannel && height >= htlc.expiry - delta)
          this.#forceClose(channel, receiver, false);
        else if (height >= htlc.expiry) expired.push({ channel, htlc });
      }
    }
    for (const { channel, htlc } of expired) {
      if (getOnlineNode(htlc.from)) this.#forceClose(channel, htlc.from, false);
    }
  }

  /** Finishes an interrupted close at the estimated fee rate, if the funder can pay that. */
  resume(channel: Channel): void {
    const { interruptedClose, closing, abandonedAt } = channel;
    if (interruptedClose === undefined || closing !== undefined || abandonedAt.size > 0) return;
    const order = this.#findAffordableRetry(channel, interruptedClose);
    if (order !== undefined) this.close(order);
  }

  close(
    order: CloseRequest,
    isPeerAware = !order.isForced || order.channel.status === "closing",
  ): Transaction {
    const { channel, by, isForced } = order;
    const { point, capacity } = channel.terms;
    if (!this.#deps.chain.outputOf(point)) throw new LedgerError("missingInput", pointText(point));
    if (isForced && channel.closing !== undefined)
      return this.#contest(channel, channel.closing, by);
    const { outputs, ...shares } = isForced ? forceClose(channel, by) : this.#negotiate(order);
    const transaction = spendFunding(channelKeys(channel.terms), point, capacity, outputs);
    const wasActive = channel.isActive;
    const activity = wasActive ? "active" : "inactive";
    const viewBeforeClose = channel.status === "pending" ? "pending" : activity;
    const closing: Closing = {
      ...shares,
      txid: transaction.txid,
      by,
      isForced,
      confirmations: this.#deps.getOnlineNode(by)?.closeConfirmations,
      height: undefined,
      maturity: undefined,
      isSwept: !isForced,
      commitments: listCommitments(channel),
      peerView: isPeerAware ? undefined : viewBeforeClose,
      unresolved: new Set(bothSides(channel)),
      contracts: [],
      resolutions: [],
    };
    Object.assign(channel.edit(), { closing, isActive: false, status: "closing" });
    if (wasActive) this.#notify(channel, "INACTIVE_CHANNEL", isPeerAware ? undefined : [by]);
    this.#deps.channels.indexByClosingTx(channel, transaction.txid);
    this.#deps.broadcast(transaction);
    for (const [side, policy] of channel.policies) {
      if (side === by || !isForced)
        this.#deps.setPolicy(channel, side, { ...policy, isDisabled: true });
    }
    this.#deps.onClosing(channel);
    if (isForced) this.#goOnChain(channel, closing, by);
    return transaction;
  }

  /** Advances a channel's close after a new block. */
  confirm(channel: Channel, { height, transactions }: ChainBlock): void {
    const { closing } = channel;
    if (closing === undefined) return;
    if (closing.height === undefined) {
      if (!transactions.some(({ txid }) => txid === closing.txid)) return;
      channel.edit(closing).height = height;
      channel.edit(closing).maturity = closing.isForced
        ? height + channel.limitsOf(closing.by).delay
        : undefined;
      const point = channel.terms.point;
      this.#deps.emitAll({ kind: "graph", change: { kind: "closed", point, channel, height } });
      if (!closing.isForced) this.#notifyClosed(channel);
    }
    const confirmations = height - (closing.height ?? height) + 1;
    if (channel.status === "closing" && confirmations >= channel.closeConfirmations) {
      this.#finalize(channel, closing);
    }
    this.resolve(channel, true);
  }

  /** Lets each side that is online act on a final close. */
  resolve(channel: Channel, isDuringBlock = false): void {
    const { closing, status, lostBy } = channel;
    if (closing === undefined || status !== "closed") return;
    for (const side of closing.unresolved ?? []) {
      const canSweep = this.#deps.getOnlineNode(side) !== undefined && !lostBy.has(side);
      if (closing.isForced && !canSweep) continue;
      if (!this.#createResolver(channel, closing, side).advance(isDuringBlock)) continue;
      if (!closing.unresolved || !channel.edit(closing.unresolved).delete(side)) continue;
      if (side === closing.by) channel.edit(closing).isSwept = true;
      this.#notify(channel, "FULLY_RESOLVED_CHANNEL", [side]);
    }
  }

  #forceClose(channel: Channel, by: string, isPeerAware: boolean): void {
    if (channel.closing !== undefined || !this.#deps.chain.outputOf(channel.terms.point)) return;
    this.close({ channel, by, isForced: true, satPerVbyte: 1n }, isPeerAware);
  }

  #createResolver(channel: Channel, closing: Closing, side: string): Resolver {
    const { payments } = this.#deps;
    const deps: ResolverDeps = {
      ...this.#deps,
      onOutgoingResolved: (htlc, preimage) => payments.resolveOnChain(htlc, preimage),
      onIncomingResolved: (htlc, isSettled) => this.#notifyResolved(channel, htlc, isSettled),
    };
    return new Resolver(deps, channel, closing, side);
  }

  /** Tells the receiver of an HTLC how it has ended on chain. */
  #notifyResolved(channel: Channel, htlc: Htlc, isSettled: boolean): void {
    const event = toFinalEvent({ channel, htlc }, { isSettled, isOnChain: true });
    this.#deps.emit(channel.peerOf(htlc.from), event);
  }

  /** Plans a cooperative close. If it bumps the fee of an earlier one, evicts that one. */
  #negotiate(order: CloseRequest) {
    const { chain, payments } = this.#deps;
    const { channel, isReplaceable } = order;
    payments.failThrough(channel);
    let plan: ClosePlan;
    try {
      plan = this.#plan(order);
    } catch (error) {
      if (!isReplaceable) this.#interrupt(order);
      throw error;
    }
    const replaced = isReplaceable && chain.transaction(channel.closing?.txid ?? "");
    if (replaced) {
      const extraFee = sumAmounts(replaced.outputs) - sumAmounts(plan.outputs);
      if (extraFee * 4n < replaced.weight || !chain.evict(replaced.txid))
        throw new LedgerError("replacementRejected");
    }
    return plan;
  }

  #plan(order: CloseRequest): ClosePlan {
    return planCooperativeClose(order.channel, {
      ...order,
      satPerKw: order.satPerKw ?? order.satPerVbyte * 250n,
      peerSatPerKw: this.#deps.fees.satPerKw,
      getPayoutScript: this.#deps.getPayoutScript,
    });
  }

  /**
   * Ends a failed negotiation. Both sides have sent their shutdown by then, so the channel is never
   * used again. Mirrors: lnd negotiateCloseErrHandler. Deviates: a channel that cannot pay the
   * estimate either stays open, instead of waiting for a force close.
   */
  #interrupt({ channel, by, deliverTo }: CloseRequest): void {
    if (this.#findAffordableRetry(channel, { by, deliverTo }) === undefined) return;
    const wasActive = channel.isActive;
    const isOpenFor = bothSides(channel).filter(
      (side) => !this.#deps.getOnlineNode(side)?.marksClosesEarly,
    );
    const interruptedClose = { by, deliverTo, commitments: listCommitments(channel), isOpenFor };
    Object.assign(channel.edit(), { interruptedClose, isActive: false, status: "closing" });
    if (wasActive) this.#notify(channel, "INACTIVE_CHANNEL");
    this.#deps.hangUp(channel.terms.funder, channel.terms.fundee);
  }

  /** Returns the request with which a close starts again. Mirrors: lnd restartCoopClose. */
  #findAffordableRetry(
    channel: Channel,
    { by, deliverTo }: Pick<CloseRequest, "by" | "deliverTo">,
  ): CloseRequest | undefined {
    const { satPerKw } = this.#deps.fees;
    const order = {
      channel,
      by,
      deliverTo,
      isForced: false,
      satPerVbyte: satPerKw / 250n,
      satPerKw,
    };
    try {
      this.#plan(order);
      return order;
    } catch (error) {
      if (error instanceof LedgerError) return undefined;
      throw error;
    }
  }

  /** Force closes a channel that is already closing. The chain rejects this second spend. */
  #contest(channel: Channel, closing: Closing, by: string): Transaction {
    const { point, capacity } = channel.terms;
    if (closing.peerView === "active") this.#notify(channel, "INACTIVE_CHANNEL", [by]);
    channel.edit(closing).peerView = undefined;
    channel.edit(closing).contestedBy = by;
    this.#goOnChain(channel, closing, by);
    const { outputs } = buildCommitment(channel, by);
    return spendFunding(channelKeys(channel.terms), point, capacity, outputs);
  }

  #goOnChain(channel: Channel, closing: Closing, side: string): void {
    this.#failDust(channel, side, [side]);
    this.#createResolver(channel, closing, side).offerAnchors();
  }

  /** Fails the HTLCs of these offerers that a commitment has no output for. */
  #failDust(channel: Channel, holder: string, offerers: readonly string[]): void {
    for (const htlc of listDustHtlcs(channel, holder)) {
      if (offerers.includes(htlc.from)) this.#deps.payments.resolveOnChain(htlc);
    }
  }

  /** Ends a channel whose closing transaction has enough confirmations. */
  #finalize(channel: Channel, closing: Closing): void {
    const wasActive = closing.peerView === "active";
    channel.edit().status = "closed";
    channel.edit(closing).peerView = undefined;
    const point = channelPoint(channel);
    for (const side of bothSides(channel)) {
      this.#deps.sweeper.drop(
        side,
        ({ anchorOf, txid }) => anchorOf === point && txid !== closing.txid,
      );
    }
    if (!closing.isForced) return;
    if (closing.contracts) channel.edit(closing.contracts).push(...listContracts(channel, closing));
    if (wasActive) this.#notify(channel, "INACTIVE_CHANNEL", [channel.peerOf(closing.by)]);
    this.#notifyClosed(channel);
    for (const htlc of listDustHtlcs(channel, closing.by))
      this.#notifyResolved(channel, htlc, false);
    this.#failDust(channel, closing.by, bothSides(channel));
    this.#deps.payments.failDangling(channel);
  }

  #notifyClosed(channel: Channel): void {
    this.#notify(channel, "CLOSED_CHANNEL");
    for (const side of bothSides(channel)) this.#deps.emit(side, { kind: "backup" });
  }

  #notify(channel: Channel, change: ChannelChange, sides = bothSides(channel)): void {
    for (const side of sides) this.#deps.emit(side, { kind: "channel", change, channel });
  }
}

function forceClose(channel: Channel, by: string) {
  const { outputs } = buildCommitment(channel, by);
  const balances = outputs.filter(({ kind }) => kind === "balance");
  return { outputs, payouts: new Map(balances.map(({ side, amount }) => [side, amount])) };
}

function listCommitments(channel: Channel): ReadonlyMap<string, string> {
  return new Map(bothSides(channel).map((side) => [side, buildCommitment(channel, side).txid]));
}

function bothSides({ terms }: Channel): readonly string[] {
  return [terms.fundee, terms.funder];
}

/** Returns a channel's funding outpoint as `txid:index`. */
export function channelPoint({ terms }: Channel): string {
  return pointText(terms.point);
}
