import { inClusters, state } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice(
  "PROBE021",
  inClusters(`! ${state} | grep -qE 'WAITING|EXISTING|LOCKED|RPC_'`, "SERVER_ACTIVE"),
);
