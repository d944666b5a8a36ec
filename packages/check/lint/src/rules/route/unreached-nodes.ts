import type { CheckRule } from "../rule.ts";
import { checkLink } from "./check-link.ts";

/** ROUTE001: clients need a way to whichever node leads. */
export const unreachedNodes: CheckRule = {
  id: "ROUTE001",
  family: "route",
  impact: { consequence: "no-recovery" },
  title: "a Service or proxy that does not reach every node",
  reason:
    "Any node can become the leader. If a Service or proxy selects no node, only some of them, or the wrong port, clients cannot reach the leader. A DNS name with several addresses reaches every node only through HAProxy's server-template with resolvers, Envoy's STRICT_DNS, an nginx upstream or Caddy's dynamic a. A NetworkPolicy can drop the traffic too. If a sidecar labels the leader's pod, the Service must select that label, and the sidecar must be allowed to patch pods.",
  advice: "Select every node, and send traffic to the port that lnd listens on.",
  example: { wrong: "selector: {app: lnd-node}", right: "selector: {app: lnd}" },
  check: {
    link: checkLink("entry"),
  },
};
