import { pick } from "../bug-reports/shared.ts";
import type { Line } from "../chain/line-network.ts";
import type { ChannelRef, Story } from "../story.ts";
import { alice, at, b64, bob, type Fields, type NodeName } from "../values.ts";

const view = (reply: unknown) => [
  ...pick(reply, "failure.code failure.failure_source_index failure.channel_update.chan_id"),
  at(reply, "failure.channel_update.extra_opaque_data", null),
];

/** The inbound fee in the channel update of each failure that has one, and in the graph. */
export async function failureUpdates(s: Story, { ab, bc }: Line): Promise<void> {
  const setPolicy = async (node: NodeName, channel: ChannelRef, fields: Fields) => {
    const policy = { base_fee_msat: 1000, fee_rate_ppm: 1, time_lock_delta: 80, ...fields };
    await s.ask(node, "POST", "/v1/chanpolicy", { chan_point: channel.point, ...policy });
    await s.pause(1.5);
  };
  const send = (title: string, { msat = 4_000_000, fee = 5000, delta = 80, blocks = 100 }) => {
    const hop = { amt_to_forward_msat: msat, expiry: s.height + blocks };
    const route = {
      total_time_lock: hop.expiry + delta,
      total_amt_msat: msat + fee,
      hops: [
        { ...hop, chan_id: ab.id, pub_key: s.key.bob, fee_msat: fee },
        { ...hop, chan_id: bc.id, pub_key: s.key.carol },
      ],
    };
    const body = { payment_hash: b64(s.secret(title).hash), route };
    return s.post(title, alice, "/v2/router/route/send", body, { view });
  };
  const recordEdge = (title: string) => s.get(title, bob, `/v1/graph/edge/${bc.id}`);
  await send("without an inbound fee", { fee: 0 });
  await setPolicy(bob, bc, { inbound_fee: {} });
  await send("with an inbound fee of zero", { fee: 0 });
  await recordEdge("the edge with a fee of zero");
  const graph = await s.subscribe(bob, "/v1/graph/subscribe");
  await setPolicy(bob, bc, { inbound_fee: { base_fee_msat: -1, fee_rate_ppm: -2 } });
  await s.take("graph update", graph, { count: 1, close: true });
  await setPolicy(bob, ab, { inbound_fee: { base_fee_msat: -3, fee_rate_ppm: -4 } });
  await setPolicy(alice, ab, { inbound_fee: { base_fee_msat: -5, fee_rate_ppm: -6 } });
  await setPolicy(bob, bc, { max_htlc_msat: 100_000_000 });
  await recordEdge("the edge keeps its fee");
  await send("fee", { fee: 0 });
  await send("minimum", { msat: 500 });
  await send("maximum", { msat: 200_000_000 });
  await send("delta", { delta: 40 });
  await send("too soon", { blocks: 2 });
  await send("the payer's own channel", { msat: 494_000_000 });
  await s.settleHtlcs();
  await s.ask(alice, "POST", "/v2/router/mc/reset", {});
}
