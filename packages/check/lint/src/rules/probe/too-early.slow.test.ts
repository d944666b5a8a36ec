import { exec } from "../../testing/advice/deployments.ts";
import { inKubernetesClusters, onSingleNodes, state } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

const earlyCheck = `${state} | grep -qE 'RPC_ACTIVE|SERVER_ACTIVE'`;

testAdvice("PROBE012", [
  ...inKubernetesClusters(exec(earlyCheck), "only SERVER_ACTIVE"),
  ...onSingleNodes(earlyCheck, "only SERVER_ACTIVE"),
]);
