/**
 * A phantom is a private wallet behind a real node, as a mobile wallet is behind its service
 * provider. As in LDK, it exists only in its invoices: they have its signature and a route hint from
 * the real node, which takes the hint's fee and settles for it. The hint's channel ID holds the
 * fee, so nothing has to be stored.
 */
import { signDigest } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { getLastHop, incomingMsat, type PaymentRoute } from "../htlc/payment-record.ts";
import type { DecodedRequest } from "../payment-request/decode-payment-request.ts";
import { encodePaymentRequest } from "../payment-request/encode-payment-request.ts";
import { blindedPayee } from "./blinded-route.ts";

/** The largest base fee that fits into a route hint. */
export const maxPhantomFeeMsat = 2 ** 32 - 1;

/** The ID of the channel without a fee. Its block is in the range of aliases, far above those in use. */
const firstChannelId = 16_200_000n << 40n;

/** Returns the fee of a channel to a phantom, or undefined for any other channel. */
export function readPhantomFee(channelId: string | bigint): bigint | undefined {
  const feeMsat = BigInt(channelId) - firstChannelId;
  return feeMsat >= 0n && feeMsat <= maxPhantomFeeMsat ? feeMsat : undefined;
}

/** Returns the private key of the phantom behind the node with this public key. */
export const getPhantomKey = (pubkey: string) => sha256(`phantom ${pubkey}`);

/** Reissues a node's invoice as one of its phantom, which costs `feeMsat` more to reach. */
export function toPhantomRequest(
  { destination, ...request }: DecodedRequest,
  feeMsat: number,
): string {
  const hint = {
    nodeId: destination,
    channelId: firstChannelId + BigInt(feeMsat),
    feeBaseMsat: feeMsat,
    feeProportionalMillionths: 0,
    cltvExpiryDelta: 80,
  };
  const key = getPhantomKey(destination.toString("hex"));
  return encodePaymentRequest({ ...request, routeHints: [[hint]] }, (digest) =>
    signDigest(key, digest),
  );
}

/** Returns the node that settles an invoice, even if a phantom or a blinded path hides it. */
export function findPayee(request: DecodedRequest): ReturnType<typeof blindedPayee> {
  const [path] = request.blindedPaths ?? [];
  if (path !== undefined) return blindedPayee(path);
  const hint = request.routeHints.flat().find((hop) => readPhantomFee(hop.channelId) !== undefined);
  return {
    pubKey: (hint?.nodeId ?? request.destination).toString("hex"),
    paymentAddr: request.paymentAddr?.toString("hex") ?? "",
  };
}

/** Whether a route leads to a phantom, and offers the real node less than its fee. */
export function lacksPhantomFee(route: PaymentRoute): boolean {
  const { chanId, forwardMsat } = getLastHop(route);
  const feeMsat = readPhantomFee(chanId);
  if (feeMsat === undefined || route.hops.length < 2) return false;
  return incomingMsat(route, route.hops.length - 2) < BigInt(forwardMsat) + feeMsat;
}

/** Ends a route to a phantom at the real node, which gets the last hop's payload. */
export function skipPhantom(route: PaymentRoute): PaymentRoute {
  const [last, real] = [getLastHop(route), route.hops.at(-2)];
  if (real === undefined || readPhantomFee(last.chanId) === undefined) return route;
  const { chanId, pubKey } = real;
  return { ...route, hops: [...route.hops.slice(0, -2), { ...last, chanId, pubKey }] };
}
