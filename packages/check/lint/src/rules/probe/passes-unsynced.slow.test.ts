import {
  composeNode,
  healthcheck,
  kubernetesCluster,
  readinessCheck,
} from "../../testing/advice/deployments.ts";
import { ready } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

const syncedCheck = `timeout 4 lncli getinfo | grep -q '"synced_to_chain": *true'`;

testAdvice(
  "PROBE019",
  [kubernetesCluster(ready), composeNode(healthcheck(readinessCheck))].map((source) => ({
    ...source,
    contract: "synced",
    follow: {
      says: [syncedCheck],
      edit: [[JSON.stringify(readinessCheck), JSON.stringify(syncedCheck)]],
    },
  })),
);
