import { generateDefaults, proxyFormats } from "@leaderlab/check-proxies";
import { sampleFile } from "../../testing/advice/advice-case.ts";
import {
  annotation,
  envoyTls,
  envoyWithout,
  soundEnvoy,
} from "../../testing/advice/proxy-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

const passthrough = proxyFormats.envoy.generate(generateDefaults);
const withoutCheckTls = passthrough.replaceAll(/^ +transport_socket_match_criteria.*\n/gm, "");

testAdvice("PROXY007", [
  ...Object.entries({
    "Envoy that passes TLS through": withoutCheckTls,
    "Envoy with TLS inside TLS": withoutCheckTls.replaceAll(
      "    load_assignment:",
      `${envoyTls}$&`,
    ),
  }).map(([variant, text]) => ({
    variant,
    file: "envoy.yaml",
    text,
    follow: { says: ["transport_socket_match_criteria"], edit: passthrough },
  })),
  {
    ...sampleFile("haproxy-plain-check.cfg"),
    follow: { says: ["check-ssl verify none"], edit: [[" port", " check-ssl verify none port"]] },
  },
  {
    ...sampleFile("Caddyfile.plain"),
    follow: {
      says: ["https://", "tls_trusted_ca_certs"],
      edit: [
        ["10.0.0.", "https://10.0.0."],
        ["lb_policy", "transport http {\ntls_trusted_ca_certs /tls.cert\n}\nlb_policy"],
      ],
    },
  },
  { ...envoyWithout(envoyTls), follow: { says: ["UpstreamTlsContext"], edit: soundEnvoy } },
  {
    ...sampleFile("k8s-ingress-grpc.yaml"),
    follow: {
      says: [`${annotation}/backend-protocol`, "GRPCS"],
      edit: [["  annotations:\n", `  annotations:\n    ${annotation}/backend-protocol: GRPCS\n`]],
    },
  },
]);
