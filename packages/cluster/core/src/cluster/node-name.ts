/** Returns the name of the node at this index of a cluster, such as `lnd-1` for 0. */
export const toNodeName = (index: number): string => `lnd-${index + 1}`;
