import { defineLinkFault } from "../common/link-fault.ts";

/**
 * A network partition, which both sides notice only through timeouts. As with TCP, data sent during
 * the partition arrives once it heals.
 */
export const blackhole = defineLinkFault({
  kind: "blackhole",
  fields: {},
  summary: "nothing passes; existing connections stay open, new ones are accepted and hang",
  describeEffect: () => "is partitioned",
  toxic: () => ({ holdsNewConnections: true, openJudge: () => () => "hold" }),
});
