import { createLightningServer, type LightningServerOptions } from "@leaderlab/lnd-lightning";
import { type LndConfig, type LndNode, type NodeOptions, startNode } from "@leaderlab/lnd-node";

/** Options of `startHostedNode`. */
export interface HostedNodeParts extends NodeOptions, LightningServerOptions {}

/**
 * Starts a node with all of lnd's services on the given machine. Resolves once its ports are open;
 * the election and the rest of the startup continue in the background. Rejects with the machine's
 * error (a `ListenError`) if a port is not available.
 */
export function startHostedNode(config: LndConfig, options: HostedNodeParts): Promise<LndNode> {
  return startNode(config, options, (node) => createLightningServer(node, options));
}
