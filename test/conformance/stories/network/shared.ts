import type { ChannelRef, Story } from "../story.ts";
import { alice, at, b64, type Fields, list, type NodeName } from "../values.ts";

/** What earlier chapters of the network story leave for later ones. */
export interface Shared {
  ab: ChannelRef;
  bc: ChannelRef;
}

export function connect(
  s: Story,
  title: string,
  from: NodeName,
  to: NodeName,
  fields: Fields = {},
) {
  return s.post(title, from, "/v1/peers", {
    addr: { pubkey: s.key[to], host: s.host[to] },
    ...fields,
  });
}

/** Opens a channel without recording it, and confirms it with one block. */
export async function openChannel(
  s: Story,
  name: string,
  [from, to]: readonly [NodeName, NodeName],
  fields: Fields,
): Promise<ChannelRef> {
  const order = { node_pubkey: b64(s.key[to]), sat_per_vbyte: 2, ...fields };
  const channel = s.point(name, await s.ask(from, "POST", "/v1/channels", order));
  await s.mine(1);
  await s.untilActive(channel, [from, to]);
  await s.untilKnown(channel, [from, to]);
  return channel;
}

export const resetMissionControl = (s: Story) => s.ask(alice, "POST", "/v2/router/mc/reset", {});

/** Reduces a payment stream to each update's status and the results of its attempts. */
export const outcomes = (lines: readonly unknown[]) =>
  lines.map((line) => [
    at(line, "result.status", at(line, "error")),
    at(line, "result.failure_reason"),
    at(line, "result.fee_msat"),
    list(line, "result.htlcs")
      .map(
        (htlc) =>
          `${at(htlc, "route.total_amt_msat")} ${at(htlc, "failure.code", at(htlc, "status"))}`,
      )
      .sort(),
  ]);

/** Reduces a graph stream to its distinct updates, because gossip is batched in any order. */
export function graphUpdates(lines: readonly unknown[]): readonly string[] {
  const all = (field: string) => lines.flatMap((line) => list(line, `result.${field}`));
  const updates = [
    ...all("node_updates").map((node) => `node ${at(node, "alias")}`),
    ...all("channel_updates").map(
      (update) =>
        `policy ${at(update, "capacity")} ${at(update, "routing_policy.fee_base_msat")} ${at(update, "routing_policy.disabled")}`,
    ),
    ...all("closed_chans").map(
      (closed) => `closed ${at(closed, "capacity")} ${at(closed, "closed_height")}`,
    ),
  ];
  return [...new Set(updates)].sort();
}
