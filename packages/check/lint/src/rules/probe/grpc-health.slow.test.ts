import { exec } from "../../testing/advice/deployments.ts";
import { asLiveness, inKubernetesClusters } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

const grpc = "grpc: {port: 10009}";

testAdvice("PROBE011", [
  ...inKubernetesClusters(grpc),
  asLiveness(grpc),
  asLiveness(exec("grpc_health_probe -addr=localhost:10009")),
]);
