import { RawTx } from "@scure/btc-signer";
import type { Chain } from "../chain/chain.ts";
import { buildSigned } from "../chain/sign-inputs.ts";
import { type Outpoint, pointText, type Transaction, type TxOutput } from "../chain/transaction.ts";
import type { ChainTransaction } from "../chain/transaction-index.ts";
import type { Channel, Htlc } from "../channels/channel.ts";
import type { ChannelIndex } from "../channels/channel-index.ts";
import type { Closing, Contract, Resolution } from "../channels/closing.ts";
import { buildCommitment } from "../channels/commitment.ts";
import { CommitmentScripts, type Lock } from "../channels/commitment-scripts.ts";
import { remoteDelay } from "./list-contracts.ts";
import type { SweepRequest } from "./sweep-input.ts";
import type { Sweeper } from "./sweeper.ts";
import { describeWitness, type SpendPath } from "./witness-types.ts";

/** The ledger state and functions that a `Resolver` needs. */
export interface ResolverDeps {
  readonly chain: Chain;
  readonly sweeper: Sweeper;
  readonly broadcast: (transaction: Transaction) => void;
  readonly channels: ChannelIndex;
  /** Called when the offerer of an HTLC sees it claimed with a preimage, or times it out. */
  readonly onOutgoingResolved: (htlc: Htlc, preimage?: string) => void;
  /** Called when the receiver of an HTLC has claimed it or given it up. */
  readonly onIncomingResolved: (htlc: Htlc, isSettled: boolean) => void;
}

type ConfirmedSpend = ChainTransaction & { readonly height: number };

/**
 * Advances one side's contracts of a force close. It keeps no state of its own. Mirrors: lnd
 * contractcourt's resolvers.
 */
export class Resolver {
  readonly #deps: ResolverDeps;
  readonly #channel: Channel;
  readonly #closing: Closing;
  readonly #owner: string;
  #sweeperLag = 0;
  #cachedScripts: CommitmentScripts | undefined;

  constructor(deps: ResolverDeps, channel: Channel, closing: Closing, owner: string) {
    this.#deps = deps;
    this.#channel = channel;
    this.#closing = closing;
    this.#owner = owner;
  }

  /**
   * Offers the owner's anchors of both commitments to the sweeper, to get a force close confirmed.
   * It may spend a quarter of the HTLCs that have a deadline. Mirrors: lnd sweepAnchors.
   */
  offerAnchors(): void {
    const [channel, owner] = [this.#channel, this.#owner];
    const { height } = this.#deps.chain.tip;
    for (const holder of [owner, channel.peerOf(owner)]) {
      const { txid, outputs } = buildCommitment(channel, holder);
      const index = outputs.findIndex(({ kind, side }) => kind === "anchor" && side === owner);
      if (index < 0) continue;
      const urgent = outputs.flatMap(({ htlc, amount }) => {
        const deadline = htlc && this.#deadlineOf(htlc);
        return deadline === undefined ? [] : [{ amount, deadline }];
      });
      const value = urgent.reduce((total, { amount }) => total + amount, 0n);
      const blocksLeft = Math.min(...urgent.map(({ deadline }) => deadline)) - height;
      const lock = new CommitmentScripts(channel, holder).anchor(owner);
      this.#offer("anchor", { txid, index, amount: channel.anchor }, lock, {
        budget: channel.anchor + value / 4n,
        deadline: value > 0n ? height + Math.max(1, Math.floor(blocksLeft / 2)) : undefined,
        heightHint: height,
        anchorOf: pointText(channel.terms.point),
      });
    }
  }

  /**
   * Advances every contract as far as the chain allows. Returns whether all are resolved.
   * `isDuringBlock` says that the sweeper has yet to process the newest block.
   */
  advance(isDuringBlock: boolean): boolean {
    this.#sweeperLag = Number(isDuringBlock);
    const contracts = this.#closing.contracts?.filter(({ owner }) => owner === this.#owner) ?? [];
    for (const contract of contracts) {
      if (contract.state === "resolved") continue;
      const htlc = this.#channel.htlcs[contract.htlcPosition ?? -1];
      if (htlc === undefined) this.#advanceOutput(contract);
      else if (contract.state === "secondLevel") this.#advanceSecondLevel(contract);
      else if (contract.type === "OUTGOING_HTLC") this.#advanceOutgoing(contract, htlc);
      else this.#advanceIncoming(contract, htlc);
    }
    // An anchor is rarely worth sweeping, so it never keeps a channel pending.
    return contracts.every(({ type, state }) => type === "ANCHOR" || state === "resolved");
  }

  get #isHolder(): boolean {
    return this.#owner === this.#closing.by;
  }

  get #scripts(): CommitmentScripts {
    this.#cachedScripts ??= new CommitmentScripts(this.#channel, this.#closing.by);
    return this.#cachedScripts;
  }

  /** Sweeps the owner's balance or its anchor. */
  #advanceOutput(contract: Contract): void {
    const { outpoint, amount, type, maturity } = contract;
    const spend = this.#findSpend(outpoint);
    if (spend !== undefined) this.#resolve(contract, "CLAIMED", outpoint, spend, true);
    if (contract.state !== "contested") return;
    this.#channel.edit(contract).state = "sweeping";
    const coin = { ...outpoint, amount };
    if (type === "ANCHOR") {
      const anchorOf = pointText(this.#channel.terms.point);
      this.#offer("anchor", coin, this.#scripts.anchor(this.#owner), { budget: amount, anchorOf });
      return;
    }
    const path = this.#isHolder ? "toLocal" : "toRemote";
    this.#offer(path, coin, this.#scripts[path](), {
      delay: maturity - (this.#closing.height ?? 0),
    });
  }

  /** Waits for the receiver to reveal the preimage, or takes the funds back after the expiry. */
  #advanceOutgoing(contract: Contract, htlc: Htlc): void {
    const { chain, onOutgoingResolved } = this.#deps;
    const { outpoint, claimOutpoint } = contract;
    const spend = this.#findSpend(outpoint);
    if (spend !== undefined) {
      const preimage = isTimeout(spend, htlc) ? undefined : htlc.preimage;
      if (preimage !== undefined) this.#resolve(contract, "CLAIMED", claimOutpoint, spend);
      else if (!this.#isHolder) this.#resolve(contract, "TIMEOUT", outpoint, spend);
      else {
        this.#record(contract, "FIRST_STAGE", outpoint, spend.txid, htlc.amountMsat / 1000n);
        this.#startSecondLevel(contract, spend);
      }
      onOutgoingResolved(htlc, preimage);
    } else if (contract.state === "contested" && chain.tip.height >= htlc.expiry - 1) {
      if (!this.#isHolder) this.#channel.edit(contract).stage = 2;
      this.#spendHtlc(contract, htlc, undefined);
    }
  }

  /** Claims an HTLC once the preimage is known, or gives it up. */
  #advanceIncoming(contract: Contract, htlc: Htlc): void {
    const { chain, onIncomingResolved } = this.#deps;
    const { outpoint, claimOutpoint } = contract;
    const spend = this.#findSpend(outpoint);
    const isExpired = contract.state === "contested" && chain.tip.height >= htlc.expiry;
    if (isExpired || htlc.isCanceled || (spend !== undefined && isTimeout(spend, htlc))) {
      this.#resolve(contract, isExpired || spend ? "TIMEOUT" : "ABANDONED", claimOutpoint);
      onIncomingResolved(htlc, false);
    } else if (spend !== undefined && this.#isHolder) this.#startSecondLevel(contract, spend);
    else if (spend !== undefined) {
      this.#resolve(contract, "CLAIMED", outpoint, spend, true);
      onIncomingResolved(htlc, true);
    } else if (contract.state === "contested" && htlc.preimage !== undefined) {
      // lnd reports the CSV delay here, although the field is a height.
      this.#channel.edit(contract).maturity = this.#isHolder
        ? this.#csvDelay
        : remoteDelay(this.#channel);
      this.#spendHtlc(contract, htlc, htlc.preimage);
    }
  }

  /** Spends an HTLC output: directly, or with a second-level transaction if it is the holder's. */
  #spendHtlc(contract: Contract, htlc: Htlc, preimage: string | undefined): void {
    const { chain, broadcast } = this.#deps;
    const lock = this.#scripts.htlc(htlc, preimage);
    const coin = { ...contract.outpoint, amount: htlc.amountMsat / 1000n };
    const lockTime = preimage === undefined ? htlc.expiry : 0;
    const requiredOutput = this.#isHolder
      ? { amount: contract.amount, script: this.#scripts.toLocal().script }
      : undefined;
    if (requiredOutput && this.#channel.anchor === 0n) {
      // Without anchors the presigned transaction pays its own fee, so it bypasses the sweeper.
      if (chain.tip.height < lockTime || chain.spenderOf(coin)) return;
      broadcast(buildSigned([{ ...coin, ...lock, sequence: 0 }], [requiredOutput], lockTime));
    } else {
      const outcome = preimage === undefined ? "Timeout" : "Success";
      this.#offer(`${this.#isHolder ? "local" : "remote"}${outcome}`, coin, lock, {
        delay: remoteDelay(this.#channel),
        deadline: this.#deadlineOf(htlc),
        lockTime,
        requiredOutput,
      });
    }
    this.#channel.edit(contract).state = "sweeping";
  }

  #startSecondLevel(contract: Contract, spend: ConfirmedSpend): void {
    this.#channel.edit(contract).state = "secondLevel";
    this.#channel.edit(contract).stage = 2;
    this.#channel.edit(contract).maturity = spend.height + this.#csvDelay - 1;
    const path = contract.type === "OUTGOING_HTLC" ? "afterTimeout" : "afterSuccess";
    const coin = { ...secondLevelOutpoint(contract, spend), amount: contract.amount };
    const lock = this.#scripts.toLocal();
    this.#offer(path, coin, lock, { heightHint: spend.height, delay: this.#csvDelay });
  }

  #advanceSecondLevel(contract: Contract): void {
    const firstStage = this.#findSpend(contract.outpoint) as ConfirmedSpend;
    const outpoint = secondLevelOutpoint(contract, firstStage);
    const spend = this.#findSpend(outpoint);
    if (spend === undefined) return;
    const isOutgoing = contract.type === "OUTGOING_HTLC";
    this.#resolve(contract, isOutgoing ? "TIMEOUT" : "CLAIMED", outpoint, spend, true);
    if (isOutgoing) return;
    const htlc = this.#channel.htlcs[contract.htlcPosition ?? -1] as Htlc;
    const amount = htlc.amountMsat / 1000n;
    this.#record(contract, "FIRST_STAGE", contract.outpoint, firstStage.txid, amount);
    this.#deps.onIncomingResolved(htlc, true);
  }

  get #csvDelay(): number {
    return this.#channel.limitsOf(this.#closing.by).delay;
  }

  /**
   * Returns the height at which the owner starts to lose money on an HTLC: the expiry of one that
   * it can claim, or of the incoming HTLC that it forwarded. Its own payments have no deadline.
   */
  #deadlineOf({ from, expiry, preimage, origin }: Htlc): number | undefined {
    if (from !== this.#owner) return preimage === undefined ? undefined : expiry;
    const incoming = origin && this.#deps.channels.byId(origin.channelId);
    return incoming?.htlcs.find((htlc) => htlc.from !== from && htlc.index === origin?.index)
      ?.expiry;
  }

  #findSpend(outpoint: Outpoint): ConfirmedSpend | undefined {
    const spend = this.#deps.chain.spenderOf(outpoint);
    return spend?.height === undefined ? undefined : (spend as ConfirmedSpend);
  }

  /** Offers an output to the sweeper. By default it may spend half of the value on fees. */
  #offer(
    path: SpendPath,
    coin: Outpoint & Pick<TxOutput, "amount">,
    lock: Lock,
    options: Partial<SweepRequest>,
  ): void {
    const request = {
      ...coin,
      ...lock,
      ...describeWitness(this.#channel.commitment, path),
      budget: coin.amount / 2n,
      heightHint: this.#closing.height ?? 0,
      ...options,
    };
    this.#deps.sweeper.offer(this.#owner, request, this.#deps.chain.tip.height - this.#sweeperLag);
  }

  #resolve(
    contract: Contract,
    outcome: Resolution["outcome"],
    outpoint: Outpoint,
    spend?: ConfirmedSpend,
    isRecovered = false,
  ): void {
    this.#channel.edit(contract).state = "resolved";
    this.#channel.edit(contract).isRecovered = isRecovered;
    this.#record(contract, outcome, outpoint, spend?.txid, contract.amount);
  }

  #record(
    { owner, type }: Contract,
    outcome: Resolution["outcome"],
    outpoint: Outpoint,
    sweepTxid: string | undefined,
    amount: bigint,
  ): void {
    const { resolutions = [] } = this.#closing;
    this.#channel.edit(resolutions).push({ owner, type, outcome, outpoint, amount, sweepTxid });
  }
}

/** A second-level transaction pays each HTLC to the output with the same index as its input. */
function secondLevelOutpoint({ outpoint }: Contract, { txid, inputs }: Transaction): Outpoint {
  return { txid, index: inputs.findIndex((input) => pointText(input) === pointText(outpoint)) };
}

/** Whether an HTLC was spent by its offerer. A claim with the preimage has an earlier locktime. */
export function isTimeout({ raw }: Transaction, { expiry, preimage }: Htlc): boolean {
  return preimage === undefined || RawTx.decode(raw).lockTime >= expiry;
}
