import type { Rule } from "../../model/rule.ts";

/** The rules about the links between a client and a node's port. */
export const entryRules = {
  ROUTE001: {
    family: "route",
    severity: "error",
    title: "a Service or proxy that does not reach every node",
    reason:
      "Any node can become the leader. If a Service or proxy selects no node, only some of them, or the wrong port, clients cannot reach the leader. A DNS name with several addresses reaches every node only through HAProxy's server-template with resolvers, Envoy's STRICT_DNS, an nginx upstream or Caddy's dynamic a. A NetworkPolicy can drop the traffic too. If a sidecar labels the leader's pod, the Service must select that label, and the sidecar must be allowed to patch pods.",
    advice: "Select every node, and send traffic to the port that lnd listens on.",
    example: { wrong: "selector: {app: lnd-node}", right: "selector: {app: lnd}" },
  },
  ROUTE002: {
    family: "route",
    severity: "error",
    title: "lnd does not listen where traffic arrives",
    reason:
      "By default, lnd listens for gRPC and REST on localhost only. Traffic and health checks from another container or machine are refused.",
    advice: "Set rpclisten and restlisten to the address and port at which traffic arrives.",
    example: { wrong: "rpclisten=localhost:10009", right: "rpclisten=0.0.0.0:10009" },
  },
} as const satisfies Record<string, Rule>;
