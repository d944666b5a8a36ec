import { exec } from "../../testing/advice/deployments.ts";
import { asLiveness, inClusters } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE010", [
  ...inClusters("timeout 4 lncli getinfo"),
  asLiveness(exec("timeout 4 lncli getinfo")),
]);
