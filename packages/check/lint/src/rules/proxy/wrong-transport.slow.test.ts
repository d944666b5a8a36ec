import { sampleFile } from "../../testing/advice/advice-case.ts";
import {
  annotation,
  envoyTls,
  envoyWithout,
  fixed,
  soundEnvoy,
} from "../../testing/advice/proxy-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROXY007", [
  ...fixed("haproxy-plain-check.cfg", "Caddyfile.plain"),
  { ...envoyWithout(envoyTls), follow: { says: ["UpstreamTlsContext"], edit: soundEnvoy } },
  {
    ...sampleFile("k8s-ingress-grpc.yaml"),
    follow: {
      says: [`${annotation}/backend-protocol`, "GRPCS"],
      edit: [["  annotations:\n", `  annotations:\n    ${annotation}/backend-protocol: GRPCS\n`]],
    },
  },
]);
