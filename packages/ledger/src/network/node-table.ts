import { comparedTable, type StateTable } from "../state/state-table.ts";
import type { LedgerNode } from "./ledger-node.ts";

/** What the network remembers about a node, without the hooks into its process. */
type SavedNode = Omit<LedgerNode, "negotiate" | "stored" | "forwarder" | "onEvent">;

/** Creates the table that saves the nodes. They are restored offline, until they join again. */
export function nodeTable(nodes: Map<string, LedgerNode>): StateTable {
  return comparedTable<SavedNode>({
    rows: () =>
      Array.from(nodes, ([identity, node]) => {
        const {
          negotiate: _negotiate,
          stored: _stored,
          forwarder: _forwarder,
          onEvent: _onEvent,
          ...saved
        } = node;
        return [identity, saved];
      }),
    restore: (saved, identity) => nodes.set(identity, { ...saved, onEvent: () => {} }),
  });
}
