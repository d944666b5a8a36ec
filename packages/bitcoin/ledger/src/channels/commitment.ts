import { buildUnsigned } from "../chain/sign-inputs.ts";
import { finalSequence } from "../chain/time-locks.ts";
import type { TxOutput } from "../chain/transaction.ts";
import { compareOutputs } from "../chain/weight.ts";
import type { Channel, Htlc } from "./channel.ts";
import { dustLimit } from "./channel-terms.ts";
import { CommitmentScripts } from "./commitment-scripts.ts";

/** An output of a commitment transaction. */
export interface CommitmentOutput extends TxOutput {
  readonly kind: "balance" | "anchor" | "htlc";
  /** The side that owns it, or that offered the HTLC. */
  readonly side: string;
  readonly htlc?: Htlc;
}

/** One side's latest commitment transaction. */
export interface Commitment {
  readonly txid: string;
  readonly outputs: readonly CommitmentOutput[];
}

/** Builds the commitment that `holder` can broadcast, without dust outputs. Mirrors: BOLT 3. */
export function buildCommitment(channel: Channel, holder: string): Commitment {
  const scripts = new CommitmentScripts(channel, holder);
  const outputs = channel.htlcs
    .filter((htlc) => channel.hasOutput(htlc, holder))
    .map((htlc): CommitmentOutput => {
      const { script } = scripts.htlc(htlc);
      return { kind: "htlc", side: htlc.from, htlc, amount: htlc.amountMsat / 1000n, script };
    });
  const hasHtlcs = outputs.length > 0;
  for (const side of [holder, channel.peerOf(holder)]) {
    const amount = channel.balanceOf(side, holder) / 1000n;
    if (amount >= dustLimit) {
      const { script } = side === holder ? scripts.toLocal() : scripts.toRemote();
      outputs.push({ kind: "balance", side, amount, script });
    }
    if (channel.anchor > 0n && (amount >= dustLimit || hasHtlcs)) {
      const { script } = scripts.anchor(side);
      outputs.push({ kind: "anchor", side, amount: channel.anchor, script });
    }
  }
  outputs.sort(compareOutputs);
  const { txid } = buildUnsigned([{ ...channel.terms.point, sequence: finalSequence }], outputs);
  return { txid, outputs };
}
