import { clusterName } from "@leaderlab/lnd-sim";
import { lightning, router } from "@leaderlab/proto/lnd";
import type { Timeline } from "../timeline/timeline.ts";
import type { Peer } from "./peer.ts";

/**
 * Puts the payments that peers send while `isWanted` on the timeline, until the peers end. It also sees those in a lab
 * without channels, which do not pass the ledger. Never rejects.
 */
export async function watchPayments(
  timeline: Timeline,
  peers: readonly Peer[],
  isWanted = () => true,
): Promise<void> {
  const names = new Map<string, string>();
  const watched = peers.map(async (peer) => {
    const client = peer.connect();
    const settings = { metadata: { macaroon: peer.adminMacaroon } };
    const underWay = new Set<string>();
    try {
      const { identity_pubkey } = await client.unary(lightning.methods.GetInfo, {}, settings);
      names.set(identity_pubkey, peer.name);
      const changes = client.serverStream(router.methods.TrackPayments, {}, settings);
      for await (const { payment_hash: payment, status, htlcs, value_sat } of changes) {
        const route = htlcs.find((htlc) => htlc.status === "IN_FLIGHT")?.route;
        if (status !== "IN_FLIGHT") {
          const isSettled = status === "SUCCEEDED";
          const isKnown = underWay.delete(payment);
          if (isKnown) timeline.append({ kind: "paymentEnded", payment, isSettled });
        } else if (route && !underWay.has(payment) && isWanted()) {
          underWay.add(payment);
          // The nodes of the cluster share one identity.
          const to = names.get(route.hops.at(-1)?.pub_key ?? "") ?? clusterName;
          const satoshis = Number(value_sat);
          timeline.append({ kind: "paymentSent", payment, from: peer.name, to, satoshis });
        }
      }
    } catch {
      // The peer has ended, and its payments with it.
    } finally {
      client.close();
    }
  });
  await Promise.all(watched);
}
