import { LedgerError } from "../chain/ledger-error.ts";
import type { TxOutput } from "../chain/transaction.ts";
import {
  baseWeight,
  compareOutputs,
  feeForWeight,
  inputWeight,
  outputWeight,
  roundUpToVbytes,
  segwitWeight,
} from "../chain/weight.ts";
import type { Channel } from "./channel.ts";
import { commitmentFormats, dustLimit } from "./channel-terms.ts";
import type { Closing } from "./closing.ts";

/** What the initiator of a cooperative close can ask for. */
export interface CloseOptions {
  /** The highest rate that it pays if it is the funder, in sat/kw. Default: three times its rate. */
  readonly maxSatPerKw?: bigint;
  /** The script to which it is paid. Defaults to its wallet. */
  readonly deliverTo?: string | undefined;
  /**
   * Whether to use lnd's rbf-coop-close protocol, in which the initiator pays the fee and can raise
   * it by closing again.
   */
  readonly isReplaceable?: boolean;
  /** Whether the size is not rounded up to whole virtual bytes, as before lnd 0.22. */
  readonly paysByWeight?: boolean;
}

interface CloseProposal extends CloseOptions {
  readonly by: string;
  /** The fee rates that the initiator and its peer want, in sat/kw. */
  readonly satPerKw: bigint;
  readonly peerSatPerKw: bigint;
  readonly getPayoutScript: (identity: string) => string;
}

/** The outputs of a cooperative close, and who gets them. */
export interface ClosePlan extends Pick<Closing, "payouts" | "deliveryScripts" | "replaceable"> {
  readonly outputs: readonly TxOutput[];
}

const witnessSizes = { multisig: 222n, taproot: 65n } as const;

/** Divides a channel's funds. Throws a LedgerError if the two sides cannot agree on a fee. */
export function planCooperativeClose(channel: Channel, proposal: CloseProposal): ClosePlan {
  const { by, deliverTo, isReplaceable, getPayoutScript } = proposal;
  const { funder, fundee, sides } = channel.terms;
  const scriptOf = (side: string) =>
    channel.closing?.deliveryScripts?.get(side) ??
    sides?.get(side)?.closeScript ??
    (side === by ? deliverTo : undefined) ??
    getPayoutScript(side);
  const deliveryScripts = new Map([funder, fundee].map((side) => [side, scriptOf(side)]));
  const balanceOf = (side: string) =>
    channel.balanceOf(side) / 1000n + (side === funder ? 2n * channel.anchor : 0n);
  const fundsOf = (side: string) =>
    balanceOf(side) + (side === funder ? channel.commitmentFee : 0n);
  const rateOf = (side: string) => (side === by ? proposal.satPerKw : proposal.peerSatPerKw);
  const { isTaproot } = commitmentFormats[channel.commitment];
  // The older protocol sizes even a taproot close with a multisig witness.
  let weight =
    baseWeight +
    segwitWeight +
    inputWeight +
    witnessSizes[isTaproot && isReplaceable ? "taproot" : "multisig"];
  for (const [side, script] of deliveryScripts) {
    if (balanceOf(side) > dustLimit) weight += outputWeight({ script });
  }
  if (!proposal.paysByWeight) weight = roundUpToVbytes(weight);
  const replaceableFee = (side: string) => ((rateOf(side) / 250n) * 250n * weight) / 1000n;
  const rbfPayer = fundsOf(by) < replaceableFee(by) ? channel.peerOf(by) : by;
  const payer = isReplaceable ? rbfPayer : funder;
  const maxRate = by === funder ? (proposal.maxSatPerKw ?? 0n) : 0n;
  const offer = (side: string) => feeForWeight(rateOf(side), weight);
  if (!isReplaceable && fundsOf(funder) < offer(funder))
    throw new LedgerError("insufficientFunds", fundsOf(funder), offer(funder));
  // The fundee of a taproot channel accepts the first offer.
  const fee = isReplaceable
    ? replaceableFee(payer)
    : negotiateFee(
        offer(funder),
        offer(isTaproot ? funder : fundee),
        feeForWeight(maxRate, weight) || 3n * offer(funder),
      );
  if (fundsOf(payer) < fee) throw new LedgerError("insufficientFunds", fundsOf(payer), fee);
  const shares = [funder, fundee].map(
    (side) => [side, fundsOf(side) - (side === payer ? fee : 0n)] as const,
  );
  const payouts = new Map(shares.filter(([, amount]) => amount >= dustLimit));
  const outputs = [...payouts].map(([side, amount]) => ({
    amount,
    script: deliveryScripts.get(side) as string,
  }));
  return {
    outputs: outputs.sort(compareOutputs),
    payouts,
    deliveryScripts,
    ...(isReplaceable && { replaceable: { payer, satPerVbyte: rateOf(payer) / 250n } }),
  };
}

/**
 * Returns the fee that both sides agree on. They take turns to move their offer by 10 %, until one
 * is within 30 % of the other's. Throws a LedgerError if that takes the funder above `max`.
 * Mirrors: lnd chancloser.calcCompromiseFee.
 */
function negotiateFee(funderOffer: bigint, fundeeOffer: bigint, max: bigint): bigint {
  let [funder, fundee] = [funderOffer, fundeeOffer];
  while (funder !== fundee) {
    funder = counterOffer(funder, fundee);
    if (funder > max) throw new LedgerError("closeFeeTooHigh", funder, max);
    fundee = counterOffer(fundee, funder);
  }
  return funder;
}

function counterOffer(own: bigint, other: bigint): bigint {
  const tolerance = (own * 3n) / 10n;
  if (other >= own - tolerance && other <= own + tolerance) return other;
  const step = own / 10n || 1n;
  return other > own ? own + step : own - step;
}
