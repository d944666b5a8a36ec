import { type GeneratorName, generators } from "@leaderlab/check-formats";
import { generateDefaults } from "@leaderlab/check-proxies";
import { type AdviceCase, sampleFile } from "./advice-case.ts";

export const fixed = (...files: readonly string[]): AdviceCase[] =>
  files.map((file) => ({ ...sampleFile(file), follow: "fix" }));

/** Creates a case whose advice is to replace the file with the output of `leaderlab generate`. */
export const generated = (file: string, name: GeneratorName): AdviceCase => ({
  ...sampleFile(file),
  follow: { says: [`leaderlab generate ${name}`], edit: generators[name](generateDefaults) },
});

/** Creates a case that breaks a correct HAProxy configuration, for `leaderlab fix` to repair. */
export function brokenHaproxy(from: string, to: string): AdviceCase {
  const { file, text } = sampleFile("haproxy-good.cfg");
  return { variant: `HAProxy with "${to}"`, file, text: text.replace(from, to), follow: "fix" };
}

/** Creates a case that breaks the generated nginx configuration, for `leaderlab fix` to repair. */
export function brokenNginx(from: string | RegExp, to: string): AdviceCase {
  const text = generators.nginx(generateDefaults).replace(from, to);
  return { variant: `nginx with "${to}" for ${from}`, file: "nginx.conf", text, follow: "fix" };
}

const oneService: AdviceCase = {
  ...sampleFile("k8s-ingressroute-each-node.yaml"),
  follow: { says: ["Name one Service"], edit: [["    - {name: lnd-b, port: 10009}\n", ""]] },
};
export const withoutLeaderDetection = [
  generated("nginx-rest.conf", "nginx"),
  generated("traefik-tcp.yaml", "traefik"),
  oneService,
];
export const annotation = "nginx.ingress.kubernetes.io";
export const envoyTls = `    transport_socket:
      name: envoy.transport_sockets.tls
      typed_config: {"@type": type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext}
`;
export const soundEnvoy = sampleFile("envoy-plain.yaml").text + envoyTls;
export const envoyWithout = (part: string | RegExp) => ({
  variant: "Envoy",
  file: "envoy.yaml",
  text: soundEnvoy.replace(part, ""),
});
export const envoyWithRoute = (field: string) => ({
  variant: "Envoy",
  file: "envoy.yaml",
  text: soundEnvoy.replace("timeout: 0s}", `timeout: 0s, ${field}}`),
});
