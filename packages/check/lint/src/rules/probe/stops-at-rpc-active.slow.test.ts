import { exec } from "../../testing/advice/deployments.ts";
import { asLiveness, everywhere, state } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE014", [
  ...everywhere(`${state} | grep -q RPC_ACTIVE`, "SERVER_ACTIVE"),
  asLiveness(exec(`${state} | grep -q RPC_ACTIVE`)),
]);
