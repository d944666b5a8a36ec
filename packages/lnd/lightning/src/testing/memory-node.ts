import {
  MemoryNode as BareNode,
  type MemoryNodeOptions as BareOptions,
} from "@leaderlab/lnd-node/testing";
import { createLightningServer, type LightningServerOptions } from "../server/lightning-server.ts";

export type MemoryNodeOptions = BareOptions & LightningServerOptions;

/** An in-memory node with the Lightning services. */
export class MemoryNode extends BareNode {
  constructor(options: MemoryNodeOptions) {
    super({ ...options, createServer: (node) => createLightningServer(node, options) });
  }
}
