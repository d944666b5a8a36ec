import { setupCallKey } from "@leaderlab/lnd-node";
import { type CallableNode, clusterName } from "@leaderlab/lnd-sim";
import { lightning, router } from "@leaderlab/proto/lnd";
import type { Timeline } from "../timeline/timeline.ts";

/**
 * Records the peers' outgoing payments on the timeline until the peers stop. Payments that start
 * while `shouldRecord` returns false are skipped. Unlike `watchLedger`, this also works in labs
 * without channels, where payments bypass the ledger. `names` maps public keys to names, and can be
 * shared between calls. Never rejects.
 */
export async function watchPayments(
  timeline: Timeline,
  peers: readonly CallableNode[],
  shouldRecord = () => true,
  names = new Map<string, string>(),
): Promise<void> {
  const watch = async (peer: CallableNode) => {
    const client = peer.connect();
    const settings = { metadata: { macaroon: peer.macaroon, [setupCallKey]: "true" } };
    const inFlightPayments = new Set<string>();
    try {
      const { identity_pubkey } = await client.unary(lightning.methods.GetInfo, {}, settings);
      names.set(identity_pubkey, peer.name);
      const changes = client.serverStream(router.methods.TrackPayments, {}, settings);
      for await (const { payment_hash: payment, status, htlcs, value_sat } of changes) {
        const route = htlcs.find((htlc) => htlc.status === "IN_FLIGHT")?.route;
        if (status !== "IN_FLIGHT") {
          const isSettled = status === "SUCCEEDED";
          const wasTracked = inFlightPayments.delete(payment);
          if (wasTracked) timeline.append({ kind: "paymentEnded", payment, isSettled });
        } else if (route && !inFlightPayments.has(payment) && shouldRecord()) {
          inFlightPayments.add(payment);
          // The nodes of the cluster share one identity.
          const to = names.get(route.hops.at(-1)?.pub_key ?? "") ?? clusterName;
          const satoshis = Number(value_sat);
          timeline.append({ kind: "paymentSent", payment, from: peer.name, to, satoshis });
        }
      }
    } catch {
      // The peer has stopped, so there are no more payments to track.
    } finally {
      client.close();
    }
  };
  await Promise.all(peers.map(watch));
}
