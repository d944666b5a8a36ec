import { defineStory } from "../play-story.ts";
import type { ChannelRef, Story } from "../story.ts";
import { alice, bob, carol, type NodeName, url64 } from "../values.ts";
import { failures, type Line, openLine } from "./line-network.ts";

/**
 * Pays a node that has just force closed its channel. It sends one payment only, because whether
 * lnd still signs a second HTLC depends on a race.
 */
async function payCloser(
  s: Story,
  channel: ChannelRef,
  peer: NodeName,
  closer: NodeName,
): Promise<void> {
  s.open(closer, "DELETE", `/v1/channels/${channel.path}?force=true`);
  await s.pause(2);
  const { request } = await s.invoice(closer, closer, { value: 5000 });
  const body = {
    payment_request: request,
    timeout_seconds: 600,
    fee_limit_sat: 100,
    no_inflight_updates: true,
  };
  const payment = s.open(alice, "POST", "/v2/router/send", body);
  const observe = async (when: string, seconds: number) => {
    await s.take(`${when}: payment`, payment, { seconds, ...failures });
    await s.get(`${when}: the peer's channel`, peer, "/v1/channels", {
      query: { peer: url64(s.key[closer]) },
      only: ["active", "local_balance", "unsettled_balance", "pending_htlcs"].map(
        (name) => `channels.0.${name}`,
      ),
    });
  };
  await observe("in the mempool", 3);
  await s.mine();
  await observe("after one block", 3);
  await s.mine(5);
  await observe("when the close is final", 30);
}

/** Payments into a channel that the payee has force closed, before its peer knows. */
export const stuckPaymentsStory = defineStory<Line>({
  flags: [],
  chapters: {
    network: openLine,
    forwarded: (s, { bc }) => payCloser(s, bc, bob, carol),
    first_hop: (s, { ab }) => payCloser(s, ab, alice, bob),
  },
});
