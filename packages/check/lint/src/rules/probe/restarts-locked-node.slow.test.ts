import { exec, kubernetesNode, readinessCheck } from "../../testing/advice/deployments.ts";
import { asLiveness } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE023", [asLiveness(exec(readinessCheck), "liveness", kubernetesNode)]);
