import type { ClusterNode } from "./cluster-node.ts";

/**
 * Kills lnd together with its watchdog, as a power failure or a container's SIGKILL does. Nothing
 * is left to revoke the lease, so a successor waits for it to expire. Does nothing if lnd is down.
 */
export async function loseMachine(node: ClusterNode): Promise<void> {
  // Pausing a node freezes its watchdog too, which then never sees lnd exit.
  if (node.handover !== undefined && node.isUp && !node.isPaused) await node.pause();
  if (node.isUp) await node.kill();
}
