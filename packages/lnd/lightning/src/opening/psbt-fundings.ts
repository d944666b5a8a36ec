import type { Clock, Timer } from "@leaderlab/clock";
import type { Channel, Ledger, PsbtParts, Transaction, TxOutput } from "@leaderlab/ledger";
import { Deferred, LndError, wrapError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { type Coins, formatOutpoint, sumAmounts } from "../onchain/coins.ts";
import { readPsbt, readTransaction } from "../onchain/read-spending.ts";
import { type Agreement, fundChannel } from "./agreement.ts";
import { type Reservations, reservationMs } from "./reservations.ts";

const maxPendingFundings = 1000;

interface Funding {
  readonly agreement: Agreement;
  readonly isWithheld: boolean;
  readonly channel: Deferred<Channel>;
  readonly timer: Timer;
  verified?: Required<PsbtParts>;
}

/** The dependencies of `PsbtFundings`. */
export interface PsbtFundingsDeps {
  readonly ledger: Ledger;
  readonly coins: Coins;
  readonly reservations: Reservations;
  readonly clock: Clock;
  /** Aborts when the node shuts down. */
  readonly signal: AbortSignal;
}

/**
 * Tracks channels that are waiting for a funding PSBT from the client. A pending funding outlives
 * its OpenChannel call, but not the process. Each step throws an `LndError` if it fails. Mirrors:
 * lnd chanfunding.PsbtIntent.
 */
export class PsbtFundings {
  readonly #deps: PsbtFundingsDeps;
  /** Pending fundings by pending channel id. */
  readonly #fundings = new Map<string, Funding>();

  constructor(deps: PsbtFundingsDeps) {
    this.#deps = deps;
    deps.signal.addEventListener("abort", () => this.dropPeer(), { once: true });
  }

  /** Starts waiting for a PSBT. Resolves when the channel is pending. */
  begin(agreement: Agreement, isWithheld: boolean): Promise<Channel> {
    const { pendingId: id, fundee } = agreement.terms;
    if (this.#deps.signal.aborted) throw new LndError("peerNotOnline", fundee);
    if (this.#fundings.has(id)) throw new LndError("pendingIdTaken", id);
    if (this.#fundings.size >= maxPendingFundings) throw new LndError("tooManyPending");
    const channel = new Deferred<Channel>();
    const timer = this.#deps.clock.setTimer(reservationMs, () => {
      const refusal = new LndError(
        "peerRefused",
        fundee,
        id,
        new LndError("peerInternalError").message,
      );
      this.#take(id).channel.reject(new LndError("peerCanceled", refusal.message));
    });
    this.#fundings.set(id, { agreement, isWithheld, channel, timer });
    this.#deps.reservations.add(fundee);
    return channel.promise;
  }

  cancel({ pending_chan_id }: lnd.FundingShimCancel): void {
    this.#take(pending_chan_id.toString("hex")).channel.reject(new LndError("fundingCanceled"));
  }

  /** Cancels the fundings with a peer that has disconnected, or with all peers. */
  dropPeer(peer?: string): void {
    for (const [id, { agreement }] of this.#fundings) {
      const { fundee } = agreement.terms;
      if ((peer ?? fundee) === fundee)
        this.#take(id).channel.reject(new LndError("peerNotOnline", fundee));
    }
  }

  async verify({
    pending_chan_id,
    funded_psbt,
    skip_finalize,
  }: lnd.FundingPsbtVerify): Promise<void> {
    const { ledger, coins } = this.#deps;
    const psbt = wrapError("fundingPsbtUnreadable", () => readPsbt(funded_psbt, ledger));
    const shortfall = await coins.shortfall(psbt, 1);
    const id = pending_chan_id.toString("hex");
    const funding = this.#fundings.get(id);
    if (funding === undefined) throw new LndError("noReservation", id);
    if (skip_finalize && !funding.isWithheld) throw new LndError("skipFinalizeAlone");
    wrapError("psbtUnverified", () => checkFundingPsbt(psbt, funding));
    if (funding.agreement.needsReserve && shortfall > 0n) throw new LndError("reserveInvalidated");
    funding.verified = psbt;
    if (skip_finalize) this.#open(id, ledger.read(psbt.unsigned));
  }

  finalize({ pending_chan_id, signed_psbt, final_raw_tx }: lnd.FundingPsbtFinalize): void {
    const { ledger } = this.#deps;
    const isRaw = final_raw_tx.length > 0;
    if (isRaw && signed_psbt.length > 0) throw new LndError("psbtAndRawTx");
    if (!isRaw && signed_psbt.length === 0) throw new LndError("nothingToFinalize");
    const raw = isRaw
      ? wrapError("fundingTxUnreadable", () => readTransaction(final_raw_tx, ledger))
      : undefined;
    if (!isRaw) wrapError("fundingPsbtUnreadable", () => readPsbt(signed_psbt, ledger));
    const id = pending_chan_id.toString("hex");
    const { verified } = this.#find(id);
    const transaction = wrapError(isRaw ? "rawTxUnfinished" : "psbtUnfinished", () => {
      if (verified === undefined) throw new LndError("fundingState", "output_known", "verified");
      const signed = raw ?? ledger.psbt.finalize(signed_psbt).transaction;
      checkUnchanged(signed, verified);
      const unsigned = ledger.findUnsignedInput(signed);
      if (unsigned >= 0) throw new LndError("fundingUnsigned", unsigned);
      return signed;
    });
    this.#open(id, transaction);
  }

  #open(id: string, transaction: Transaction): void {
    const { agreement, isWithheld } = this.#find(id);
    const channel = fundChannel(this.#deps, agreement, transaction, isWithheld);
    this.#take(id).channel.resolve(channel);
  }

  #find(id: string): Funding {
    const funding = this.#fundings.get(id);
    if (funding === undefined) throw new LndError("noFundingIntent", id);
    return funding;
  }

  #take(id: string): Funding {
    const funding = this.#find(id);
    funding.timer.cancel();
    this.#fundings.delete(id);
    this.#deps.reservations.release(funding.agreement.terms.fundee);
    return funding;
  }
}

function checkFundingPsbt(
  { outputs, spent }: Required<PsbtParts>,
  { verified, agreement }: Funding,
): void {
  if (verified !== undefined) throw new LndError("fundingState", "verified", "output_known");
  if (!outputs.some((output) => isSameOutput(output, agreement.output)))
    throw new LndError("noFundingOutput");
  if (spent.length === 0) throw new LndError("noFundingInputs");
  const prevOutputs = spent.filter((output) => output !== undefined);
  if (prevOutputs.length < spent.length)
    throw new LndError("fundingInputUnknown", spent.indexOf(undefined));
  if (sumAmounts(prevOutputs) <= sumAmounts(outputs)) throw new LndError("fundingWithoutFee");
}

function checkUnchanged(signed: Transaction, verified: Required<PsbtParts>): void {
  for (const part of ["outputs", "inputs"] as const) {
    if (signed[part].length !== verified[part].length)
      throw new LndError("fundingCountDiffers", part);
  }
  const output = signed.outputs.findIndex(
    (output, index) => !isSameOutput(output, verified.outputs[index]),
  );
  if (output >= 0) throw new LndError("fundingOutputDiffers", output);
  const points = verified.inputs.map(formatOutpoint);
  const input = signed.inputs.findIndex((input, index) => formatOutpoint(input) !== points[index]);
  if (input >= 0) throw new LndError("fundingInputDiffers", input);
}

function isSameOutput(a: TxOutput, b: TxOutput | undefined): boolean {
  return a.amount === b?.amount && a.script === b.script;
}
