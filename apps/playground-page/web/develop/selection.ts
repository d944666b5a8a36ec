/** A node, by name, or a channel, by channel point. */
export interface Selection {
  readonly kind: "node" | "channel";
  readonly id: string;
}

/** Returns the `data-key` of the graph's element for a node or channel. */
export function toKey({ kind, id }: Selection): string {
  return `${kind} ${id}`;
}

/** Finds the graph's element for a node or channel. */
export function findInGraph(selection: Selection): SVGElement | null {
  return document.querySelector(`.graph [data-key="${CSS.escape(toKey(selection))}"]`);
}
