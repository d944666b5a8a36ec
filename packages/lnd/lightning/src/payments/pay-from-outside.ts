import type { CustomRecords } from "@leaderlab/ledger";
import { childPreimage, sha256Hex } from "../htlc/amp.ts";
import { blockPadding } from "../htlc/check-limits.ts";
import { accountableRecord } from "../htlc/custom-records.ts";
import type { LightningNetwork } from "../htlc/lightning-network.ts";
import type { DecodedRequest } from "../payment-request/decode-payment-request.ts";
import { findPayee } from "../routing/phantom-hop.ts";

/** Options of `payFromOutside`. */
export interface ExternalPayment {
  readonly decoded: DecodedRequest;
  /** The records for the payee, such as the preimage of a keysend. */
  readonly records?: CustomRecords | undefined;
  /** The amount to pay. Default: the amount in the payment request. */
  readonly amountMsat?: bigint | undefined;
  /** The total of all parts, if this is one of several. */
  readonly totalMsat?: bigint | undefined;
  readonly blockHeight: number;
  /** Must be unique per payment, because the payee treats a repeated index as a replay. */
  readonly htlcIndex: number;
}

/**
 * Pays a payment request without a paying node. Resolves with the preimage once the invoice is
 * settled. Rejects if the payee refuses the payment or is not on the network; the
 * error's `cause` is the payee's reply.
 */
export async function payFromOutside(
  network: LightningNetwork,
  { decoded, records, amountMsat, totalMsat, blockHeight, htlcIndex }: ExternalPayment,
  signal: AbortSignal,
): Promise<string> {
  const { pubKey, paymentAddr } = findPayee(decoded);
  // A single-part AMP payment, whose only share is the root seed.
  const share = sha256Hex(paymentAddr + htlcIndex.toString(16).padStart(16, "0"));
  const amp = { setId: sha256Hex(share), share, childIndex: 0 };
  const receive = await network.find(pubKey);
  if (receive === undefined) throw new Error("the payee is not on this network");
  const reply = await receive(
    {
      hash: decoded.paymentHash.toString("hex"),
      ...(decoded.features.includes(30) && { amp, hash: sha256Hex(childPreimage(share, amp)) }),
      paymentAddr,
      amountMsat: amountMsat ?? decoded.amountMsat ?? 0n,
      totalMsat: totalMsat?.toString(),
      records,
      wireRecords: accountableRecord,
      htlc: {
        chanId: "1",
        htlcIndex,
        acceptHeight: blockHeight,
        expiryHeight: blockHeight + decoded.minFinalCltvDelta + blockPadding,
      },
    },
    signal,
  );
  if (reply.outcome === "settled") return reply.preimage;
  throw new Error(
    reply.outcome === "lost"
      ? "the payee stopped before it replied"
      : "the payee refused the payment",
    { cause: reply },
  );
}
