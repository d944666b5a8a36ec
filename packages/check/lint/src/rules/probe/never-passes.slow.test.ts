import { exec, kubernetesNode } from "../../testing/advice/deployments.ts";
import { asLiveness, everywhere, state } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE020", [
  ...everywhere(`${state} | grep -q SERVER_READY`),
  asLiveness(exec(`${state} | grep -q SERVER_READY`), "liveness", kubernetesNode),
]);
