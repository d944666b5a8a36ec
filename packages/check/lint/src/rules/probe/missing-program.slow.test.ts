import { exec, kubernetesNode } from "../../testing/advice/deployments.ts";
import { asLiveness, everywhere } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE004", [
  ...everywhere("curl -m 4 -sk https://localhost:8080/v1/state | grep -q SERVER_ACTIVE"),
  asLiveness(exec("curl -m 4 -sk https://localhost:8080/v1/state"), "liveness", kubernetesNode),
]);
