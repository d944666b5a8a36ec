import { clusterName, displayName } from "../view/money-view.ts";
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

/** Matches `lnd` where one of the lab's errors means your node, and not the program. */
const nodeNamePattern =
  /(?<=\b(?:between|and|from|to|lets) )lnd(?![\w'’-]| \d)|(?<![\w-]|real )lnd(?= (?:can|cannot|has|is|must|says|created) )/g;

/** Rewords one of the lab's errors: nodes get the page's names, and hints at a command are dropped. */
export function toPageWords(message: string, connections: Connections): string {
  const { name } = withDisplayNames({ name: clusterName }, connections);
  return message.replaceAll(nodeNamePattern, name).replaceAll(/ \(leaderlab [^)]*\)/g, "");
}
