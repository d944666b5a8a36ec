import {
  exec,
  kubernetesCluster,
  kubernetesNode,
  livenessCheck,
  probe,
} from "../../testing/advice/deployments.ts";
import { ready } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

const probes = `${ready}, ${probe(exec(`${livenessCheck} || true`), "liveness")}`;

testAdvice(
  "PROBE027",
  [kubernetesCluster(probes), kubernetesNode(probes)].map((source) => ({
    ...source,
    follow: { says: ["Remove `|| true`"], edit: [[" || true", ""]] },
  })),
);
