import { withObject } from "../../testing/advice/cluster-cases.ts";
import { service } from "../../testing/advice/deployments.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("ROLLOUT006", [
  { ...withObject(service("publishNotReadyAddresses: true, ")), follow: "fix" },
]);
