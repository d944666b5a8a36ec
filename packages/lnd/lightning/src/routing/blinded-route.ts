/**
 * Blinded paths have lnd's structure but not its cryptography. A hop's data is a route hint (for
 * the last hop, the payee and its payment address), masked with the public blinding point. That
 * makes it opaque to clients, but readable by the simulated network.
 */
import { sha256 } from "@leaderlab/lnd-node/crypto";
import {
  getLastHop,
  incomingMsat,
  type PaymentHop,
  type PaymentRoute,
} from "../htlc/payment-record.ts";
import { type BlindedPaymentPath, hopHintBytes } from "../payment-request/payment-request.ts";
import { readHops } from "../payment-request/request-fields.ts";

const million = 1_000_000n;

/** Masks or unmasks a hop's data. */
export function maskHop(data: Buffer, blindingPoint: string, position: number): Buffer {
  const mask = Buffer.concat(
    [0, 1, 2].map((block) => sha256(`${blindingPoint} ${position} ${block}`)),
  );
  return Buffer.from(data.map((byte, index) => byte ^ (mask[index] ?? 0)));
}

/**
 * Appends a blinded path to a route that ends at its introduction node. The inner hops have no
 * channel, amount or expiry.
 */
export function appendBlindedPath(
  route: PaymentRoute,
  path: BlindedPaymentPath,
  amountMsat: bigint,
): PaymentRoute {
  const { chanId, expiry } = getLastHop(route);
  const blinded = path.hops.map(
    ({ node, data }, index): PaymentHop => ({
      chanId: "0",
      pubKey: node,
      forwardMsat: "0",
      expiry: 0,
      encryptedData: data,
      ...(index === 0 && { chanId, blindingPoint: path.blindingPoint }),
      ...(index === path.hops.length - 1 && {
        forwardMsat: String(amountMsat),
        totalMsat: String(amountMsat),
        expiry: index === 0 ? expiry : expiry - path.cltvDelta,
      }),
    }),
  );
  return { ...route, hops: [...route.hops.slice(0, -1), ...blinded] };
}

/**
 * Resolves a route's blinded path to real hops. A path that no simulated node created is left
 * unchanged, and is unroutable.
 */
export function unblind(route: PaymentRoute): PaymentRoute {
  const start = route.hops.findIndex(({ blindingPoint }) => blindingPoint !== undefined);
  const first = route.hops[start];
  if (first === undefined) return route;
  const relays = route.hops
    .slice(start)
    .map(({ encryptedData = "" }, position) =>
      maskHop(Buffer.from(encryptedData, "hex"), first.blindingPoint ?? "", position),
    );
  const finalHopData = relays.pop() as Buffer;
  if (finalHopData.length !== 65 || relays.some(({ length }) => length !== hopHintBytes))
    return route;
  const hops = route.hops.slice(0, start);
  let { chanId } = first;
  let amountMsat = incomingMsat(route, start);
  let expiry = hops.at(-1)?.expiry ?? route.totalTimeLock;
  for (const relay of relays.flatMap((data) => readHops(data, (key) => key))) {
    // The remaining hops are dummy hops at the payee.
    if (relay.channelId === 0n) break;
    const divisor = million + BigInt(relay.feeProportionalMillionths);
    amountMsat = ((amountMsat - BigInt(relay.feeBaseMsat)) * million + divisor - 1n) / divisor;
    expiry -= relay.cltvExpiryDelta;
    hops.push({
      chanId,
      pubKey: relay.nodeId.toString("hex"),
      forwardMsat: String(amountMsat),
      expiry,
    });
    chanId = String(relay.channelId);
  }
  return {
    ...route,
    hops: [...hops, { ...getLastHop(route), chanId, ...readPayee(finalHopData) }],
  };
}

/** Returns the node and payment address that a blinded path leads to. */
export function blindedPayee({
  hops,
  blindingPoint,
}: BlindedPaymentPath): ReturnType<typeof readPayee> {
  const data = Buffer.from(hops.at(-1)?.data ?? "", "hex");
  return readPayee(maskHop(data, blindingPoint, hops.length - 1));
}

function readPayee(data: Buffer): { readonly pubKey: string; readonly paymentAddr: string } {
  return { pubKey: data.toString("hex", 0, 33), paymentAddr: data.toString("hex", 33) };
}
