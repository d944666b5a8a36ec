import { untilResumed } from "@leaderlab/clock";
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
