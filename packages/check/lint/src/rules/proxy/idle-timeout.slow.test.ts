import { sampleFile } from "../../testing/advice/advice-case.ts";
import { annotation, brokenHaproxy, brokenNginx, fixed } from "../../testing/advice/proxy-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROXY004", [
  brokenHaproxy("timeout server 1d", "timeout server 50s"),
  ...fixed("nginx-one-lnd.conf"),
  brokenNginx(/client_body_timeout.*/, ""),
  brokenNginx(/(grpc_read|client_body)_timeout.*/g, ""),
  brokenNginx(/proxy_(read_timeout|buffering).*/g, ""),
  {
    ...sampleFile("envoy.yaml"),
    follow: { says: ["idle_timeout: 86400s"], edit: [["timeout: 60s", "timeout: 86400s"]] },
  },
  {
    ...sampleFile("k8s-ingress-nginx.yaml"),
    follow: { says: [`${annotation}/proxy-read-timeout: "86400"`], edit: [["120", "86400"]] },
  },
]);
