import { buildUnsigned } from "../chain/sign-inputs.ts";
import type { Channel, Htlc } from "../channels/channel.ts";
import type { Closing, Contract } from "../channels/closing.ts";
import { buildCommitment } from "../channels/commitment.ts";
import { CommitmentScripts } from "../channels/commitment-scripts.ts";

/** Returns both sides' contracts for a confirmed force close. */
export function listContracts(channel: Channel, closing: Closing): readonly Contract[] {
  const { txid, by: holder, height = 0 } = closing;
  const { script } = new CommitmentScripts(channel, holder).toLocal();
  const sequence = remoteDelay(channel);
  return buildCommitment(channel, holder).outputs.flatMap((output, index): readonly Contract[] => {
    const { kind, side, amount, htlc } = output;
    const outpoint = { txid, index };
    const common = { outpoint, claimOutpoint: outpoint, amount, isRecovered: false } as const;
    if (htlc === undefined) {
      const delay = side === holder ? channel.limitsOf(holder).delay : remoteDelay(channel);
      const type = kind === "anchor" ? "ANCHOR" : "COMMIT";
      const maturity = height + (kind === "anchor" ? 0 : delay);
      return [{ ...common, owner: side, type, state: "contested", stage: 1, maturity }];
    }
    const secondLevel = { amount: amount - channel.secondLevelFee(htlc, holder), script };
    const lockTime = htlc.from === holder ? htlc.expiry : 0;
    const presigned = buildUnsigned([{ ...outpoint, sequence }], [secondLevel], lockTime);
    return [side, channel.peerOf(side)].map((owner) => ({
      ...common,
      ...(owner === holder && {
        claimOutpoint: { txid: presigned.txid, index: 0 },
        amount: secondLevel.amount,
      }),
      owner,
      type: owner === side ? "OUTGOING_HTLC" : "INCOMING_HTLC",
      htlcPosition: channel.htlcs.indexOf(htlc),
      state: "contested",
      stage: 1,
      maturity: htlc.expiry,
    }));
  });
}

/** Returns the HTLCs that have no output in a side's commitment, because they are dust. */
export function listDustHtlcs(channel: Channel, holder: string): readonly Htlc[] {
  const withOutput = new Set(buildCommitment(channel, holder).outputs.map(({ htlc }) => htlc));
  return channel.htlcs.filter((htlc) => !withOutput.has(htlc));
}

/** Returns the CSV delay of HTLC outputs and of the output that pays the holder's peer. */
export function remoteDelay({ anchor }: Channel): number {
  return anchor > 0n ? 1 : 0;
}
