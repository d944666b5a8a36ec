import { withTimeout } from "@leaderlab/clock";
import type { Channel, ChannelAcceptance, ChannelProposal, Outpoint } from "@leaderlab/ledger";
import {
  channelSizes,
  hasChange,
  LndError,
  rethrowAs,
  toChannelLimits,
  wrapError,
} from "@leaderlab/lnd-node";
import type { OnChainServices } from "../../node/on-chain.ts";
import { waitForPeer, whileConnected } from "../../node/wait-for-peer.ts";
import { checkSpendable } from "../../onchain/check-spendable.ts";
import { formatOutpoint } from "../../onchain/coins.ts";
import { checkFunding, computeMaxFunding, getSelectionError } from "../../onchain/plan-funding.ts";
import { floorSatPerKw, oneSatPerVbyte } from "../../onchain/read-spending.ts";
import type { CoinSelectionOptions } from "../../onchain/spend-params.ts";
import { type Agreement, checkPeerOnline, fundChannel } from "../../opening/agreement.ts";
import { bothSupport, negotiateChannelType } from "../../opening/channel-type.ts";
import { checkLimits, dustLimit, withOverrides } from "../../opening/limits.ts";
import { reservationMs } from "../../opening/reservations.ts";
import { isValidUpfrontScript } from "../../opening/upfront-script.ts";
import { internalLockId, leaseInputs } from "../lease-handlers.ts";
import { type ChannelRequest, checkAmounts } from "./read-open-request.ts";

const maxConfirmations = 144;
const fundingRules = { estimator: "funding", isSorted: true } as const;

/**
 * Opens a channel funded from the wallet. A capacity of 0 uses the largest possible amount. Its coins
 * are leased while the peer decides. Rejects with an `LndError`.
 */
export async function openFromWallet(
  services: OnChainServices,
  requested: ChannelRequest,
  selection: CoinSelectionOptions,
): Promise<Channel> {
  const { ledger, coins, clock, stopping } = services;
  const { fundee, pendingId } = requested;
  const { capacity, transaction } = await coins.withCoinSelectLock(() =>
    reserveFunding(services, requested, selection),
  );
  try {
    const negotiation = negotiate(services, { ...requested, capacity });
    const agreement = await withTimeout(clock, reservationMs, negotiation, {
      createError: () => new LndError("reservationTimedOut", fundee, pendingId),
    });
    if (stopping.aborted) throw new LndError("peerNotOnline", fundee);
    return fundChannel(services, agreement, transaction);
  } catch (error) {
    for (const input of transaction.inputs)
      if (ledger.leases.of(input)?.id === internalLockId) ledger.leases.release(input);
    throw error;
  }
}

/** Builds a funding transaction, and leases its coins. Mirrors: lnd WalletAssembler.ProvisionChannel. */
async function reserveFunding(
  services: OnChainServices,
  requested: ChannelRequest,
  selection: CoinSelectionOptions,
) {
  const { ledger, coins } = services;
  const { needsReserve, commitment } = chooseType(services, requested);
  const newChannels = Number(needsReserve);
  const available = new Set(
    (await coins.listAvailable(selection.minConfirmations)).map(formatOutpoint),
  );
  const isOwn = (coin: Outpoint) => coins.watches(ledger.chain.outputOf(coin)?.script ?? "");
  if (selection.from?.some((coin) => !isOwn(coin))) throw new LndError("notWalletOutput");
  const missingOutpoint = selection.from
    ?.map(formatOutpoint)
    .find((point) => !available.has(point));
  if (missingOutpoint !== undefined) throw new LndError("fundingCoinUnavailable", missingOutpoint);
  const capacity =
    requested.capacity ||
    clampCapacity(services, requested, await computeMaxFunding(coins, selection, newChannels));
  const outputs = [ledger.fundingOf(requested.pendingId, capacity, commitment)];
  const params = { ...selection, ...fundingRules, outputs };
  await checkFunding(services, params);
  const transaction = await coins.build(params, newChannels);
  leaseInputs(services, transaction);
  return { capacity, transaction };
}

/**
 * Opens several channels with one transaction. If this rejects, no channel is opened, unless only
 * the broadcast has failed.
 */
export async function openBatch(
  services: OnChainServices,
  requested: readonly ChannelRequest[],
  selection: CoinSelectionOptions,
  label: string,
): Promise<readonly Channel[]> {
  const agreements: Agreement[] = [];
  try {
    for (const item of requested) {
      if (agreements.some(({ terms }) => terms.pendingId === item.pendingId))
        throw new LndError("pendingIdTaken", item.pendingId);
      agreements.push(await negotiateForPsbt(services, item).catch(rethrowAs("batchNegotiation")));
      services.reservations.add(item.fundee);
    }
    return await fundBatch(services, agreements, selection, label);
  } finally {
    for (const { terms } of agreements) services.reservations.release(terms.fundee);
  }
}

function fundBatch(
  services: OnChainServices,
  agreements: readonly Agreement[],
  selection: CoinSelectionOptions,
  label: string,
): Promise<readonly Channel[]> {
  const { ledger, coins } = services;
  // lnd passes the rate on in whole sat/vbyte.
  const satPerKw = (selection.satPerKw / oneSatPerVbyte) * oneSatPerVbyte;
  const outputs = agreements.map(({ output }) => output);
  const newChannels = agreements.filter(({ needsReserve }) => needsReserve).length;
  return coins.withCoinSelectLock(async () => {
    const transaction = await coins
      .build({ ...selection, satPerKw, outputs, isSorted: true }, newChannels)
      .catch(rethrowAs(getSelectionError(services.release)))
      .catch(rethrowAs("batchFunding"));
    for (const { terms } of agreements) checkPeerOnline(ledger, terms);
    if (!hasChange(services.release, "batchPublishFailure"))
      wrapError("batchUnpublished", () => checkSpendable(ledger, transaction));
    const channels = agreements.map((item) => fundChannel(services, item, transaction, true));
    leaseInputs(services, transaction);
    wrapError("batchUnpublished", () => coins.publish(transaction, label));
    return channels;
  });
}

/**
 * Proposes a channel to the peer. Rejects with an `LndError` if either side rejects the other's
 * terms.
 */
async function negotiate(services: OnChainServices, requested: ChannelRequest): Promise<Agreement> {
  const { ledger, identity: funder, channelSettings } = services;
  const { fundee, pendingId, capacity, pushed, isPrivate, memo, policy, maxDelay } = requested;
  const { needsReserve, ...type } = chooseType(services, requested);
  const { weight, anchor } = ledger.commitmentFormats[type.commitment];
  const estimate = ledger.fees.commitmentSatPerKw(anchor > 0n, channelSettings.maxAnchorFeeRate);
  const isRaised = estimate < floorSatPerKw && hasChange(services.release, "commitmentFeeFloor");
  const feePerKw = isRaised ? floorSatPerKw : estimate;
  const fee = (feePerKw * weight) / 1000n;
  const balance = capacity - pushed - fee - 2n * anchor;
  // lnd prints a negative balance in millisatoshis, and any other in satoshis.
  const printed = balance < 0n ? balance * 1000n : balance;
  if (balance <= 2n * dustLimit)
    throw new LndError("funderBalanceDust", printed, fee, 2n * dustLimit);
  const demands = withOverrides(
    ledger.defaultLimits(capacity),
    toChannelLimits(channelSettings),
    requested.demands,
  );
  checkLimits(demands, capacity, maxDelay);
  const closeScript = requested.closeScript ?? (await services.getUpfrontScript());
  const commonTerms = {
    funder,
    pendingId,
    capacity,
    pushed,
    isPrivate,
    commitment: type.commitment,
    feePerKw,
  };
  const proposal = {
    ...commonTerms,
    ...type,
    demands,
    closeScript,
    isSetup: requested.isSetup === true,
  };
  const response = await whileConnected(fundee, services, propose(services, fundee, proposal));
  const { confirmations, ...remoteTerms } = response;
  if (confirmations > maxConfirmations)
    throw new LndError("depthTooLarge", confirmations, maxConfirmations);
  checkLimits(remoteTerms.demands, capacity, maxDelay);
  if (!isValidUpfrontScript(remoteTerms.closeScript)) throw new LndError("invalidUpfrontScript");
  const sides = new Map([
    [funder, { demands, closeScript, policy }],
    [fundee, remoteTerms],
  ]);
  const hasAliases = bothSupport(ledger, [funder, fundee], "alias");
  return {
    terms: {
      ...commonTerms,
      fundee,
      memo,
      confirmations,
      sides,
      hasAliases,
      requiresAlias: hasAliases && commonTerms.isPrivate,
    },
    output: ledger.fundingOf(pendingId, capacity, type.commitment),
    needsReserve,
  };
}

/** Resolves with the peer's terms. Rejects with an `LndError` if it refuses the channel. */
async function propose(
  services: OnChainServices,
  fundee: string,
  proposal: ChannelProposal,
): Promise<ChannelAcceptance> {
  const { ledger, reservations } = services;
  await waitForPeer(fundee, services);
  const response = await ledger
    .nodeOf(fundee)
    ?.negotiate?.({ ...proposal, unfunded: reservations.count(fundee) })
    .catch((error) => {
      throw error instanceof LndError
        ? new LndError("peerRefused", fundee, proposal.pendingId, error.message)
        : error;
    });
  if (response === undefined) throw new LndError("peerNotOnline", fundee);
  return response;
}

/** Like `negotiate`, with lnd's wording for a channel that a PSBT funds. */
export function negotiateForPsbt(
  services: OnChainServices,
  requested: ChannelRequest,
): Promise<Agreement> {
  return negotiate(services, requested).catch((error) => {
    if (error instanceof LndError && error.reason === "peerRefused")
      rethrowAs("peerCanceled")(error);
    throw error;
  });
}

function chooseType(
  { ledger, identity, connections, release }: OnChainServices,
  { fundee, type: requested, isPrivate }: ChannelRequest,
) {
  if (!connections?.has(fundee)) throw new LndError("peerNotOnline", fundee);
  const type = negotiateChannelType(ledger, [identity, fundee], requested, release);
  if (type.wantsAlias && !isPrivate) throw new LndError("publicAlias");
  return {
    ...type,
    needsReserve: !isPrivate && ledger.commitmentFormats[type.commitment].anchor > 0n,
  };
}

/** Returns the capacity for `fund_max`. */
function clampCapacity(
  { channelSettings: { allowsWumbo, limitsFundMax, maxSize } }: OnChainServices,
  { pushed, demands }: ChannelRequest,
  funds: bigint,
): bigint {
  const protocolMax = allowsWumbo ? channelSizes.maxWumbo : channelSizes.max;
  const max = limitsFundMax ? BigInt(maxSize) : protocolMax;
  const min = pushed > channelSizes.min ? pushed : channelSizes.min;
  if (funds < min) throw new LndError("fundsBelowMinimum", funds, min);
  const capacity = funds < max ? funds : max;
  checkAmounts({ capacity, pushed, reserve: demands.reserve }, allowsWumbo);
  return capacity;
}
