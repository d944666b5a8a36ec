import type { LndConfig, LndNode, WalletState } from "@leaderlab/lnd-node";
import { type LndNodeParts, startLndNode } from "./start-lnd-node.ts";

/** What a node needs, and the error's text when it ends too early, from the node's last message. */
export interface StartUntilParts extends Omit<LndNodeParts, "onEvent"> {
  describeEnd(message: string | undefined): string;
}

/** Starts a node and waits until it is in a state. Rejects like `startLndNode`, and when the node ends before. */
export function startLndNodeUntil(
  wanted: WalletState,
  config: LndConfig,
  { describeEnd, ...parts }: StartUntilParts,
): Promise<LndNode> {
  return new Promise((resolve, reject) => {
    const started = startLndNode(config, {
      ...parts,
      onEvent: (event) => {
        if (event.kind === "state" && event.state === wanted) resolve(started);
        if (event.kind === "exited") reject(new Error(describeEnd(event.exit.message)));
      },
    });
    // Every node begins in its first state, without an event.
    started.then((node) => (node.state === wanted ? resolve(node) : undefined), reject);
  });
}
