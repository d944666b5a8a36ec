import { createRequire } from "node:module";
import { checkServerIdentity } from "node:tls";
import type * as grpcJs from "@grpc/grpc-js";

interface TlsFiles {
  readonly ca?: Buffer;
  readonly cert?: Buffer;
  readonly key?: Buffer;
}

/**
 * Returns a factory for TLS channels to an IP address. grpc-js sends the target's host as the TLS
 * server name, but RFC 6066 forbids an IP address there and Node 26 rejects it. The channel sends
 * "localhost" instead, and still verifies the certificate against `ip`.
 */
export function createIpChannelFactory(ip: string, { ca, cert, key }: TlsFiles = {}) {
  return (address: string, _credentials: unknown, options: grpcJs.ChannelOptions) => {
    const grpc = createRequire(import.meta.url)("@grpc/grpc-js") as typeof grpcJs;
    const nameOverride = options["grpc.ssl_target_name_override"];
    const credentials = grpc.credentials.createSsl(ca, key, cert, {
      checkServerIdentity: (_name, peer) => checkServerIdentity(nameOverride ?? ip, peer),
    });
    return new grpc.Channel(address, credentials, {
      "grpc.default_authority": nameOverride ?? address,
      ...options,
      "grpc.ssl_target_name_override": nameOverride ?? "localhost",
    });
  };
}
