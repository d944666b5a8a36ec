import type { Network } from "@leaderlab/lnd-node";
import { networkParams } from "../chain/network-params.ts";
import { childPreimage, hashOfHex } from "../htlc/amp.ts";
import { blockPadding } from "../htlc/check-limits.ts";
import type { LightningNetwork } from "../htlc/lightning-network.ts";
import { decodePaymentRequest } from "../payment-request/decode-payment-request.ts";
import { blindedPayee } from "../routing/blinded-route.ts";

/** A payment request, and what the payer adds. */
export interface PaidRequest {
  readonly request: string;
  readonly chain: Network;
  /** Default: the request's amount. */
  readonly amountMsat?: bigint | undefined;
  readonly blockHeight: number;
  /** Another number for each payment: a payee takes the same one again without a second payment. */
  readonly htlcIndex: number;
}

/**
 * Pays a request without a node for the payer. Resolves with the preimage, for a hold invoice when it is
 * settled. Rejects with an Error when the payee refuses or is not on the network.
 */
export async function payFromOutside(
  network: LightningNetwork,
  { request, chain, amountMsat, blockHeight, htlcIndex }: PaidRequest,
  signal: AbortSignal,
): Promise<string> {
  const { name, requestPrefix: prefix } = networkParams(chain);
  const decoded = decodePaymentRequest(request, { name, prefix });
  const [path] = decoded.blindedPaths ?? [];
  const { pubKey, paymentAddr } = path
    ? blindedPayee(path)
    : {
        pubKey: decoded.destination.toString("hex"),
        paymentAddr: decoded.paymentAddr?.toString("hex") ?? "",
      };
  // An AMP payment in one part: its share is the root.
  const share = hashOfHex(paymentAddr + htlcIndex.toString(16).padStart(16, "0"));
  const amp = { setId: hashOfHex(share), share, childIndex: 0 };
  const receive = await network.find(pubKey);
  if (receive === undefined) throw new Error("the payee is not on this network");
  const reply = await receive(
    {
      hash: decoded.paymentHash.toString("hex"),
      ...(decoded.features.includes(30) && { amp, hash: hashOfHex(childPreimage(share, amp)) }),
      paymentAddr,
      amountMsat: amountMsat ?? decoded.amountMsat ?? 0n,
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
    reply.outcome === "lost" ? "the payee has ended" : "the payee refused the payment",
  );
}
