import type { CheckRule } from "../rule.ts";

/** PROXY011: reading finds mistakes, but only a run passes a proxy. `reportUnrunProxies` reports it. */
export const unrunProxy: CheckRule = {
  id: "PROXY011",
  family: "proxy",
  impact: {
    consequence: "broken-calls",
    uncertainty: { condition: "one of its settings breaks lnd's calls" },
  },
  title: "a proxy was not run",
  reason:
    "A proxy has too many settings to rule out every mistake by reading. Until it has carried an app's traffic, it is not judged. An Ingress or a Gateway route can never be run, so it passes by itself only if it passes TLS through.",
  advice:
    "Install the proxy, so that check can run it. If check cannot start it, start it yourself, check it with --url, and accept it with a comment.",
  example: {
    wrong: "kind: Ingress",
    right: "# leaderlab-ignore PROXY011: tested with --url\nkind: Ingress",
  },
  explainsRequirements: [],
  check: {},
};
