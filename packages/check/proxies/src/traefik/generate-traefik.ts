import { type GenerateOptions, leaderProxyCommand } from "../common/generate-options.ts";
import { describeAnnouncement } from "../common/peer-port.ts";

/** Generates a dynamic configuration for Traefik that forwards to `leaderlab proxy`. */
export function generateTraefik(options: GenerateOptions): string {
  const { listen, leaderProxy } = options;
  return `# Traefik's dynamic configuration in front of an lnd cluster and \`leaderlab proxy\`.
# Traefik can find the leader only with a macaroon in its health check, and does not close open connections to a
# failed server. The following command does both without a macaroon:
#   ${leaderProxyCommand(options).join(" \\\n#     ")}
# The static configuration names the entry points:
#   entryPoints:
#     lnd-grpc: { address: "${listen.host}:${listen.grpcPort}" }
#     lnd-rest: { address: "${listen.host}:${listen.restPort}" }
#
${describeAnnouncement(options.nodes)}
tcp:
  routers:
    lnd-grpc:
      entryPoints: [lnd-grpc]
      # TLS is forwarded to lnd: clients see lnd's own certificate.
      rule: HostSNI(\`*\`)
      tls: { passthrough: true }
      service: leader-proxy-grpc
    lnd-rest:
      entryPoints: [lnd-rest]
      rule: HostSNI(\`*\`)
      tls: { passthrough: true }
      service: leader-proxy-rest
  services:
    leader-proxy-grpc:
      loadBalancer:
        servers:
        - address: ${leaderProxy.host}:${leaderProxy.grpcPort}
    leader-proxy-rest:
      loadBalancer:
        servers:
        - address: ${leaderProxy.host}:${leaderProxy.restPort}
`;
}
