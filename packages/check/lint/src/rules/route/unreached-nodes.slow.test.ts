import { envoy, mistake, read } from "../../testing/advice/entry-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

const haproxy = ["lnd", "haproxy-config", "haproxy", "service"]
  .map((name) => read(`kubernetes-haproxy/${name}.yaml`))
  .join("---\n");

testAdvice("ROUTE001", [
  mistake(
    "a selector that matches no pod",
    envoy,
    ["selector: {app: envoy}", "selector: {app: envoy-proxy}"],
    "Set the selector to {app: envoy}",
    ["{app: envoy-proxy}", "{app: envoy}"],
  ),
  mistake(
    "a Service that bypasses the proxy",
    envoy,
    [
      "{app: envoy}\n  ports: [{name: grpc, port: 10009, targetPort: 11009}]",
      "{ app: lnd }\n  ports: [{port: 10009}]",
    ],
    "Set the selector to {app: envoy}, and targetPort to 11009",
    ["{ app: lnd }", "{app: envoy}"],
    ["{port: 10009}", "{port: 10009, targetPort: 11009}"],
  ),
  mistake(
    "a port that the proxy does not listen on",
    envoy,
    ["targetPort: 11009", "targetPort: 10010"],
    "Use port 11009",
    ["10010", "11009"],
  ),
  mistake(
    "a virtual IP that hides the pods",
    envoy,
    ["clusterIP: None", "type: ClusterIP"],
    "clusterIP: None",
    ["type: ClusterIP", "clusterIP: None"],
  ),
  mistake("one address of many", envoy, ["STRICT_DNS", "LOGICAL_DNS"], "type: STRICT_DNS", [
    "LOGICAL_DNS",
    "STRICT_DNS",
  ]),
  mistake(
    "a pod that no backend names",
    haproxy,
    ["server lnd-2", "# server lnd-2"],
    "Add a backend for lnd-2",
    ["# server", "server"],
  ),
  mistake(
    "names that are resolved once",
    haproxy,
    ["default-server resolvers kubernetes init-addr none", "default-server"],
    "resolvers NAME init-addr none",
    ["default-server", "default-server resolvers kubernetes init-addr none"],
  ),
]);
