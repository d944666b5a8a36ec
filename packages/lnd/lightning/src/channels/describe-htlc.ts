import type { HtlcAmount, HtlcNotice } from "@leaderlab/ledger";
import type * as lnd from "@leaderlab/proto/lnd";

const zeroAmount: HtlcAmount = { amountMsat: 0n, timeLock: 0 };

/** Converts an HTLC event to a SubscribeHtlcEvents message. */
export function describeHtlc(
  { incomingChannel, outgoingChannel, incomingIndex, outgoingIndex, type, change }: HtlcNotice,
  unixMs: number,
): lnd.routerrpc.HtlcEventInput {
  return {
    incoming_channel_id: incomingChannel,
    outgoing_channel_id: outgoingChannel,
    incoming_htlc_id: incomingIndex,
    outgoing_htlc_id: outgoingIndex,
    timestamp_ns: String(BigInt(Math.floor(unixMs * 1000)) * 1000n),
    event_type: type,
    ...describeChange(change),
  };
}

function describeChange(change: HtlcNotice["change"]): lnd.routerrpc.HtlcEventInput {
  switch (change.kind) {
    case "forward":
      return { forward_event: { info: describeInfo(change.incoming, change.outgoing) } };
    case "settle":
      return { settle_event: { preimage: Buffer.from(change.preimage, "hex") } };
    case "forwardFail":
      return { forward_fail_event: {} };
    case "linkFail":
      return {
        link_fail_event: {
          info: describeInfo(change.incoming, change.outgoing ?? zeroAmount),
          wire_failure: change.refusal.code,
          failure_detail: change.refusal.detail,
          failure_string: change.refusal.text,
        },
      };
    case "final":
      return { final_htlc_event: { settled: change.isSettled, offchain: !change.isOnChain } };
  }
}

function describeInfo(incoming: HtlcAmount, outgoing: HtlcAmount): lnd.routerrpc.HtlcInfoInput {
  return {
    incoming_timelock: incoming.timeLock,
    outgoing_timelock: outgoing.timeLock,
    incoming_amt_msat: String(incoming.amountMsat),
    outgoing_amt_msat: String(outgoing.amountMsat),
  };
}
