import { comparedTable, type StateTable } from "../state/state-table.ts";
import type { LedgerNode } from "./ledger-node.ts";

/** Whether each field is saved. The others are hooks into the node's process, and end with it. */
const isSaved: Readonly<Record<keyof LedgerNode, boolean>> = {
  identity: true,
  alias: true,
  color: true,
  features: true,
  address: true,
  addresses: true,
  ports: true,
  payoutScript: true,
  closeConfirmations: false,
  incomingBroadcastDelta: false,
  acceptsAnyRbfScript: false,
  marksClosesEarly: false,
  wallet: false,
  negotiate: false,
  stored: false,
  forwarder: false,
  delayGossip: false,
  catchUp: false,
  frozen: false,
  dialsLater: false,
  onReplaced: false,
  onEvent: false,
};
const savedFields = (Object.keys(isSaved) as (keyof LedgerNode)[]).filter((name) => isSaved[name]);

/** Creates the table that saves the nodes. They are restored offline, until they join again. */
export function nodeTable(nodes: Map<string, LedgerNode>): StateTable {
  return comparedTable<Partial<LedgerNode>>({
    rows: () =>
      Array.from(nodes, ([identity, node]) => [
        identity,
        Object.fromEntries(savedFields.map((name) => [name, node[name]])),
      ]),
    restore: (saved, identity) =>
      nodes.set(identity, { ...(saved as LedgerNode), onEvent: () => {} }),
  });
}
