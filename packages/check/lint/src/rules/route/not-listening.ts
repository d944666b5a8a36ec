import { shouldPass } from "../probe/wrong-states.ts";
import type { CheckRule } from "../rule.ts";
import { checkLink } from "./check-link.ts";

/** ROUTE002: lnd listens on localhost by default. */
export const notListening: CheckRule = {
  id: "ROUTE002",
  family: "route",
  impact: { consequence: "no-recovery" },
  title: "lnd does not listen where traffic arrives",
  reason:
    "By default, lnd listens for gRPC and REST on localhost only. Traffic and health checks from another container or machine are refused.",
  advice: "Set rpclisten and restlisten to the address and port at which traffic arrives.",
  example: { wrong: "rpclisten=localhost:10009", right: "rpclisten=0.0.0.0:10009" },
  // The same mistake makes the kubelet's probes fail.
  explainsState: shouldPass,
  check: {
    link: checkLink("listen"),
  },
};
