import type { GraphView, Ledger } from "@leaderlab/ledger";
import { LndError, readHex, wrapError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { AmpShare } from "../htlc/amp.ts";
import { encodeRecords, readRecords } from "../htlc/custom-records.ts";
import type { PaymentHop, PaymentRoute } from "../htlc/payment-record.ts";
import { onionSize } from "./pathfinder.ts";

/**
 * Reads a route from an RPC request. Throws an `LndError` if it is invalid. Mirrors: lnd routerrpc
 * UnmarshallRoute.
 */
export function readRoute(
  route: lnd.Route,
  identity: string,
  ledger: Ledger | undefined,
): PaymentRoute {
  const source = wrapError("invalidRouteSource", () =>
    readSource(route.source_pub_key || identity),
  );
  if (route.hops.length === 0) throw new LndError("emptyRoute");
  let pubKey = source;
  let availableBytes: number = onionSize.bytes;
  const hops = route.hops.map((hop): PaymentHop => {
    pubKey = readHopNode(hop, pubKey, ledger?.gossip.viewOf(identity));
    const records = readRecords(hop.custom_records, "customRecordType");
    availableBytes -=
      onionSize.hopBytes + encodeRecords(records).length + hop.encrypted_data.length;
    if (availableBytes < 0) throw new LndError("onionTooLarge", onionSize.bytes);
    return {
      chanId: hop.chan_id,
      pubKey,
      forwardMsat: readMsat(hop.amt_to_forward_msat, hop.amt_to_forward),
      expiry: hop.expiry,
      records,
      ...readBlinding(hop),
      ...(hop.mpp_record && readMpp(hop.mpp_record)),
      ...(hop.amp_record && { amp: readAmp(hop.amp_record) }),
    };
  });
  return {
    ...(source !== identity && { source }),
    hops,
    totalMsat: readMsat(route.total_amt_msat, route.total_amt),
    totalTimeLock: route.total_time_lock,
  };
}

function readSource(text: string): string {
  if (text.length !== 66) throw new LndError("vertexTextLength", text.length);
  return readHex(text).toString("hex");
}

/** Returns an amount in millisatoshis. Older clients set only the satoshi field. */
function readMsat(inMsat: string, inSat: string): string {
  const msat = BigInt.asIntN(64, BigInt(inMsat) || BigInt(inSat) * 1000n);
  if (msat < 0n) throw new LndError("negativeAmount");
  return String(msat);
}

/** Returns a hop's node. Without `pub_key`, it is the other end of the channel. */
function readHopNode(
  { pub_key, chan_id }: lnd.Hop,
  previous: string,
  graph: GraphView | undefined,
): string {
  if (!/^([0-9a-f]{2})*$/i.test(pub_key)) throw new LndError("undecodableHopKey", pub_key);
  if (pub_key !== "") return pub_key.toLowerCase().padEnd(66, "0").slice(0, 66);
  const channel = graph?.channelOf(chan_id);
  if (channel === undefined) throw new LndError("hopChannelUnknown", chan_id);
  if (!channel.has(previous)) throw new LndError("hopChannelMismatch");
  return channel.peerOf(previous);
}

function readMpp({ payment_addr, total_amt_msat: totalMsat }: lnd.MPPRecord): Partial<PaymentHop> {
  const { length } = payment_addr;
  const missing = [
    totalMsat === "0" ? "total_msat" : [],
    length === 0 ? "payment_addr" : [],
  ].flat();
  if (missing.length > 0) throw new LndError("mppFieldsMissing", missing.join(" and "));
  if (length !== 32) throw new LndError("mppAddressLength", length);
  return { paymentAddr: payment_addr.toString("hex"), totalMsat };
}

function readAmp({ root_share, set_id, child_index }: lnd.AMPRecord): AmpShare {
  if (root_share.length !== 32) throw new LndError("ampFieldLength", "root_share");
  if (set_id.length !== 32) throw new LndError("ampFieldLength", "set_id");
  return {
    share: root_share.toString("hex"),
    setId: set_id.toString("hex"),
    childIndex: child_index,
  };
}

function readBlinding({
  blinding_point,
  encrypted_data,
  total_amt_msat,
}: lnd.Hop): Partial<PaymentHop> {
  const blindingPoint = blinding_point.toString("hex", 0, 33) || undefined;
  const totalMsat = total_amt_msat === "0" ? undefined : total_amt_msat;
  if (encrypted_data.length > 0)
    return { blindingPoint, totalMsat, encryptedData: encrypted_data.toString("hex") };
  if (blindingPoint) throw new LndError("encryptedDataMissing", "blinding point");
  if (totalMsat) throw new LndError("encryptedDataMissing", "blinded total amount");
  return {};
}
