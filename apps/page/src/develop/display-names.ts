import { displayName } from "../view/money-view.ts";
import type { Connections } from "./connection.ts";

/** The fields of the lab's responses that hold the names of nodes. */
const nameFields = new Set(["name", "peers", "from", "to", "via", "payer", "payee"]);

/** Replaces the node names in an API response with the ones that Live displays. */
export function withDisplayNames<Reply>(reply: Reply, connections: Connections): Reply {
  const nodes = connections.nodes.filter(({ kind }) => kind === "node");
  const rename = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(rename);
    return typeof value === "string" ? displayName(value, { nodes }) : value;
  };
  return JSON.parse(JSON.stringify(reply), (field, value) =>
    nameFields.has(field) ? rename(value) : value,
  );
}
