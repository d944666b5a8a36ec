import { defineLinkFault } from "../common/link-fault.ts";

/**
 * Sends a TCP RST to both sides, as a crashed peer or a firewall that lost its connection state
 * would.
 */
export const reset = defineLinkFault({
  kind: "reset",
  fields: {},
  summary: "existing and new connections are reset (RST)",
  describeEffect: () => "resets its connections",
  toxic: () => ({ resetsConnections: true }),
});
