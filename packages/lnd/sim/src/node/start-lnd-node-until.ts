import type { LndConfig, LndNode, WalletState } from "@leaderlab/lnd-node";
import { type LndNodeParts, startLndNode } from "./start-lnd-node.ts";

/** Options of `startLndNodeUntil`. */
export interface StartUntilParts extends Omit<LndNodeParts, "onEvent"> {
  /** Formats the rejection's message from the fatal error of a node that exits too early. */
  describeEnd(message: string | undefined): string;
}

/**
 * Starts a node and waits until it reaches a state, or SERVER_ACTIVE if it skips that state (a
 * wallet that exists is never NON_EXISTING). Rejects like `startLndNode`, or if the node exits first.
 */
export function startLndNodeUntil(
  target: WalletState,
  config: LndConfig,
  { describeEnd, ...options }: StartUntilParts,
): Promise<LndNode> {
  return new Promise((resolve, reject) => {
    const started = startLndNode(config, {
      ...options,
      onEvent: (event) => {
        if (event.kind === "state" && [target, "SERVER_ACTIVE"].includes(event.state)) {
          resolve(started);
        }
        if (event.kind === "exited") reject(new Error(describeEnd(event.exit.message)));
      },
    });
    // No event is emitted for the initial state.
    started.then((node) => (node.state === target ? resolve(node) : undefined), reject);
  });
}
