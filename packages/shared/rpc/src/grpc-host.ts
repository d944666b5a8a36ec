/**
 * Returns the `HOST:PORT` that a gRPC client should dial to reach a server with lnd's certificate.
 * Loopback and wildcard addresses become `localhost`, because grpc-js sends the host as the TLS
 * server name, and Node refuses an IP address there. Other addresses are returned unchanged.
 */
export function toGrpcHost(address: string): string {
  return address.replace(/^(127\.0\.0\.1|0\.0\.0\.0|\[?::\]?):(?=\d+$)/, "localhost:");
}
