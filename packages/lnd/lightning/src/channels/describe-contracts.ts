import type { Channel, Contract } from "@leaderlab/ledger";
import type * as lnd from "@leaderlab/proto/lnd";
import { describeOutpoint } from "../chain/channel-point.ts";

function listOwn({ closing }: Channel, identity: string): readonly Contract[] {
  return closing?.contracts?.filter(({ owner }) => owner === identity) ?? [];
}

/** lnd stops reporting an incoming HTLC once it has the preimage, unless it is in its own anchor commitment. */
function listReported(channel: Channel, identity: string): readonly Contract[] {
  const hasSecondLevel = channel.closing?.by === identity && channel.anchor > 0n;
  return listOwn(channel, identity).filter(({ type, htlcPosition = -1 }) => {
    const isClaimed =
      type === "INCOMING_HTLC" && channel.htlcs[htlcPosition]?.preimage !== undefined;
    return hasSecondLevel || !isClaimed;
  });
}

function sum(contracts: readonly Contract[]): bigint {
  return contracts.reduce((total, { amount }) => total + amount, 0n);
}

/** Returns the satoshis of a force close that a node has not swept yet. */
export function limboBalance(channel: Channel, identity: string): bigint {
  return sum(listReported(channel, identity).filter(({ isRecovered }) => !isRecovered));
}

/** Reports a node's progress on a force close. Mirrors: lnd arbitratorPopulateForceCloseResp. */
export function describeContracts(
  channel: Channel,
  identity: string,
  height: number,
): lnd.PendingChannelsResponse_ForceClosedChannelInput {
  const contracts = listReported(channel, identity);
  const describeMaturity = (maturity = 0) => ({
    maturity_height: maturity,
    blocks_til_maturity: maturity && maturity - height,
  });
  const find = (type: Contract["type"]) => contracts.find((contract) => contract.type === type);
  return {
    limbo_balance: String(limboBalance(channel, identity)),
    recovered_balance: String(sum(contracts.filter(({ isRecovered }) => isRecovered))),
    ...describeMaturity(find("COMMIT")?.maturity),
    anchor: find("ANCHOR")?.isRecovered ? "RECOVERED" : "LIMBO",
    pending_htlcs: contracts
      .filter(({ htlcPosition, isRecovered }) => htlcPosition !== undefined && !isRecovered)
      .map(({ type, amount, claimOutpoint, stage, maturity }) => ({
        incoming: type === "INCOMING_HTLC",
        amount: String(amount),
        outpoint: `${claimOutpoint.txid}:${claimOutpoint.index}`,
        stage,
        ...describeMaturity(maturity),
      })),
  };
}

/** Describes what became of a node's outputs of a force close. */
export function describeResolutions(
  { closing }: Channel,
  identity: string,
): readonly lnd.ResolutionInput[] {
  const resolutions = closing?.resolutions?.filter(({ owner }) => owner === identity) ?? [];
  return resolutions.map(({ type, outcome, outpoint, amount, sweepTxid = "" }) => ({
    resolution_type: type,
    outcome,
    outpoint: describeOutpoint(outpoint),
    amount_sat: String(amount),
    sweep_txid: sweepTxid,
  }));
}

/** Returns the satoshis that a node's own force close locked: its balance and its offered HTLCs. */
export function timeLockedBalance(channel: Channel, identity: string): bigint {
  if (channel.closing?.by !== identity) return 0n;
  return sum(
    listOwn(channel, identity).filter(({ type }) => type === "COMMIT" || type === "OUTGOING_HTLC"),
  );
}
