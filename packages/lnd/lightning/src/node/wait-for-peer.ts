import { abortable, LinkedAbortController, untilResumed } from "@leaderlab/clock";
import { LndError } from "@leaderlab/lnd-node";
import type { NodeServices } from "./node-services.ts";

/** How often a node checks whether its paused peer has a successor. */
const retryMs = 1000;

/** Waits while a peer is paused, and so cannot answer. Rejects if this node shuts down meanwhile. */
export async function waitForPeer(
  peer: string,
  { ledger, clock, stopping }: Pick<NodeServices, "ledger" | "clock" | "stopping">,
): Promise<void> {
  while (ledger?.nodeOf(peer)?.frozen) {
    await Promise.race([ledger.nodeOf(peer)?.frozen, clock.sleep(retryMs, stopping)]);
    await untilResumed(clock, stopping);
  }
}

/**
 * Waits for a peer's answer. Rejects with an `LndError` as soon as the peer disconnects, or this node
 * shuts down. Mirrors: lnd CancelPeerReservations.
 */
export async function whileConnected<T>(
  peer: string,
  { streams, stopping }: Pick<NodeServices, "streams" | "stopping">,
  answer: Promise<T>,
): Promise<T> {
  const watching = new LinkedAbortController(stopping);
  const connection = new AbortController();
  const watch = async () => {
    for await (const { pub_key, type } of streams.peers.subscribe(watching.signal))
      if (pub_key === peer && type === "PEER_OFFLINE") return;
  };
  const cancel = () => connection.abort(new LndError("peerDisconnected"));
  watch().then(cancel, cancel);
  try {
    return await abortable(answer, connection.signal);
  } finally {
    watching.abort();
  }
}
