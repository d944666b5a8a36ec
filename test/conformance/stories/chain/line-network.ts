import { pick, viewResults } from "../bug-reports/shared.ts";
import type { ChannelRef, Story } from "../story.ts";
import { alice, b64, bob, carol, list, type NodeName, nodeNames } from "../values.ts";

/** The channels from alice to bob, and from bob to carol. */
export interface Line {
  ab: ChannelRef;
  bc: ChannelRef;
}

/** The outcome of a payment, with the code and the source of each failure. */
export const failures = viewResults((payment) => [
  ...pick(payment, "status failure_reason"),
  list(payment, "htlcs").map((htlc) => pick(htlc, "failure.code failure.failure_source_index")),
]);

/** Opens the channels of a `Line`. */
export async function openLine(s: Story, v: Line): Promise<void> {
  const open = async (name: string, node: NodeName, peer: NodeName) => {
    await s.fund(node, 1_000_000);
    await s.ask(node, "POST", "/v1/peers", { addr: { pubkey: s.key[peer], host: s.host[peer] } });
    await s.pause(2);
    const body = { node_pubkey: b64(s.key[peer]), local_funding_amount: 500_000, sat_per_vbyte: 2 };
    const channel = s.point(name, await s.ask(node, "POST", "/v1/channels", body));
    await s.mine(6);
    await s.untilActive(channel, [node, peer]);
    return channel;
  };
  v.ab = await open("ab", alice, bob);
  v.bc = await open("bc", bob, carol);
  await s.untilKnown(v.bc, nodeNames);
}
