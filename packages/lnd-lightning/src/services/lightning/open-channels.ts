import type { Channel } from "@leaderlab/ledger";
import { channelSizes, demandsOf, LndError, rethrowAs } from "@leaderlab/lnd-node";
import type { OnChain } from "../../node/on-chain.ts";
import { type CoinChoice, outpointText, placeholderScripts } from "../../onchain/coins.ts";
import { largestFunding, planFunding } from "../../onchain/plan-funding.ts";
import { type Agreement, checkPeerOnline, fundChannel } from "../../opening/agreement.ts";
import { agreeOnType } from "../../opening/channel-type.ts";
import { checkLimits, commitFeePerKw, dustLimit, overlay } from "../../opening/limits.ts";
import { checkAmounts, type WantedChannel } from "./read-open-request.ts";

const maxDepth = 144;

/** Opens a channel with the wallet's coins; without a capacity, with as many as possible. Rejects with LndError. */
export async function openFromWallet(
  services: OnChain,
  wanted: WantedChannel,
  choice: CoinChoice,
): Promise<Channel> {
  const { ledger, coins, stopping } = services;
  const newChannels = Number(chooseType(services, wanted).needsReserve);
  const available = new Set((await coins.available(choice.minConfirmations)).map(outpointText));
  const missing = choice.from?.map(outpointText).find((point) => !available.has(point));
  if (missing !== undefined) throw new LndError("fundingCoinUnavailable", missing);
  const capacity =
    wanted.capacity ||
    fitCapacity(services, wanted, await largestFunding(coins, choice, newChannels));
  await planFunding(coins, {
    ...choice,
    outputs: [{ amount: capacity, script: placeholderScripts.taproot }],
  });
  // The peer's acceptor may take its time, so the wallet is not locked yet.
  const agreement = await negotiate(services, { ...wanted, capacity });
  return coins.exclusively(async () => {
    const sending = { ...choice, outputs: [agreement.output] };
    await planFunding(coins, sending);
    const transaction = await coins.build(sending, newChannels);
    if (stopping.aborted) throw new LndError("peerNotOnline", wanted.fundee);
    return fundChannel(ledger, agreement, transaction);
  });
}

/** Opens channels with one transaction. Rejects with LndError, and then none is opened. */
export async function openBatch(
  services: OnChain,
  wanted: readonly WantedChannel[],
  choice: CoinChoice,
  label: string,
): Promise<readonly Channel[]> {
  const { ledger, coins } = services;
  const agreed = new Map<string, Agreement>();
  for (const one of wanted) {
    if (agreed.has(one.pendingId)) throw new LndError("pendingIdTaken", one.pendingId);
    agreed.set(one.pendingId, await negotiate(services, one).catch(rethrowAs("batchNegotiation")));
  }
  const agreements = [...agreed.values()];
  const outputs = agreements.map(({ output }) => output);
  const newChannels = agreements.filter(({ needsReserve }) => needsReserve).length;
  return coins.exclusively(async () => {
    const transaction = await coins
      .build({ ...choice, outputs }, newChannels)
      .catch(rethrowAs("psbtWithoutCoins"))
      .catch(rethrowAs("batchFunding"));
    for (const { terms } of agreements) checkPeerOnline(ledger, terms);
    ledger.chain.checkSpend(transaction);
    const channels = agreements.map((one) => fundChannel(ledger, one, transaction, true));
    coins.publish(transaction, label);
    return channels;
  });
}

/** Proposes a channel to the peer. Rejects with LndError when either side refuses the other's terms. */
export async function negotiate(services: OnChain, wanted: WantedChannel): Promise<Agreement> {
  const { ledger, identity: funder, channelSettings } = services;
  const { fundee, pendingId, capacity, pushed, isPrivate, memo, closeScript, policy, maxDelay } =
    wanted;
  const { needsReserve, ...type } = chooseType(services, wanted);
  const { weight, anchor } = ledger.commitmentFormats[type.commitment];
  const fee = (commitFeePerKw * weight) / 1000n;
  const balance = capacity - pushed - fee - 2n * anchor;
  if (balance <= 2n * dustLimit)
    throw new LndError("funderBalanceDust", balance, fee, 2n * dustLimit);
  const demands = overlay(
    ledger.defaultLimits(capacity),
    demandsOf(channelSettings),
    wanted.demands,
  );
  checkLimits(demands, capacity, maxDelay);
  const shared = { funder, pendingId, capacity, pushed, isPrivate, commitment: type.commitment };
  const answer = await ledger
    .nodeOf(fundee)
    ?.negotiate?.({ ...shared, ...type, demands })
    .catch((error) => {
      throw error instanceof LndError
        ? new LndError("peerRefused", fundee, pendingId, error.message)
        : error;
    });
  if (answer === undefined) throw new LndError("peerNotOnline", fundee);
  const { confirmations, ...theirs } = answer;
  if (confirmations > maxDepth) throw new LndError("depthTooLarge", confirmations, maxDepth);
  checkLimits(theirs.demands, capacity, maxDelay);
  const sides = new Map([
    [funder, { demands, closeScript, policy }],
    [fundee, theirs],
  ]);
  return {
    terms: { ...shared, fundee, memo, confirmations, sides },
    output: ledger.fundingOf(pendingId, capacity, type.commitment),
    needsReserve,
  };
}

function chooseType(
  { ledger, identity }: OnChain,
  { fundee, type: wanted, isPrivate }: WantedChannel,
) {
  checkPeerOnline(ledger, { funder: identity, fundee });
  const type = agreeOnType(ledger, [identity, fundee], wanted);
  if (type.wantsAlias && !isPrivate) throw new LndError("publicAlias");
  return {
    ...type,
    needsReserve: !isPrivate && ledger.commitmentFormats[type.commitment].anchor > 0n,
  };
}

/** The capacity for `fund_max`. */
function fitCapacity(
  { channelSettings: { allowsWumbo } }: OnChain,
  { pushed, demands }: WantedChannel,
  funds: bigint,
): bigint {
  const most = allowsWumbo ? channelSizes.mostWumbo : channelSizes.most;
  const least = pushed > channelSizes.least ? pushed : channelSizes.least;
  if (funds < least) throw new LndError("fundsBelowMinimum", funds, least);
  const capacity = funds < most ? funds : most;
  checkAmounts({ capacity, pushed, reserve: demands.reserve }, allowsWumbo);
  return capacity;
}
