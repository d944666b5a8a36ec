import {
  MemoryNode as BareNode,
  type MemoryNodeParts as BareOptions,
} from "@leaderlab/lnd-node/testing";
import { createLightningServer, type LightningServerOptions } from "../server/lightning-server.ts";

export type MemoryNodeParts = BareOptions & LightningServerOptions;

/** An in-memory node with the Lightning services. */
export class MemoryNode extends BareNode {
  constructor(options: MemoryNodeParts) {
    super({ ...options, createServer: (node) => createLightningServer(node, options) });
  }
}
