import {
  composeNode,
  healthcheck,
  kubernetesNode,
  readinessCheck,
} from "../../testing/advice/deployments.ts";
import { ready } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE024", [
  {
    ...kubernetesNode("tty: false"),
    follow: { says: [readinessCheck], edit: [["tty: false", ready]] },
  },
  {
    ...composeNode("tty: false", "service_started"),
    follow: { says: [readinessCheck], edit: [["tty: false", healthcheck(readinessCheck)]] },
  },
]);
