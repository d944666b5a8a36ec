import { inKubernetesClusters } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

const httpGet = "httpGet: {scheme: HTTPS, port: 8080, path: /v1/state}";

testAdvice("PROBE002", inKubernetesClusters(httpGet));
