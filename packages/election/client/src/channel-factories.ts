import { createRequire } from "node:module";
import { checkServerIdentity } from "node:tls";
import type * as grpcJs from "@grpc/grpc-js";

/** The PEM texts of a TLS client. */
export interface TlsFiles {
  readonly ca?: Buffer;
  readonly cert?: Buffer;
  readonly key?: Buffer;
}

/**
 * Returns a factory for TLS channels to an IP address. grpc-js sends the target's host as the TLS
 * server name, but RFC 6066 forbids an IP address there and Node rejects it. The channel sends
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

/**
 * Returns a caller's channel options, in which a `channelFactoryOverride` gets credentials from the
 * program's own grpc-js. The npm package has a bundled copy, and a channel rejects the credentials of
 * any copy but its own.
 */
export function adaptChannelFactory(
  options: grpcJs.ClientOptions = {},
  tls: TlsFiles | undefined,
): grpcJs.ClientOptions {
  const factory = options.channelFactoryOverride;
  if (factory === undefined || "leaderlab.bundled_grpc" in options) return options;
  const credentials = loadInstalledGrpc()?.credentials;
  if (credentials === undefined) return options;
  const own = tls ? credentials.createSsl(tls.ca, tls.key, tls.cert) : credentials.createInsecure();
  return { ...options, channelFactoryOverride: (address, _, rest) => factory(address, own, rest) };
}

/** Returns undefined if the program has no grpc-js that leaderlab can find. */
function loadInstalledGrpc(): typeof grpcJs | undefined {
  // The bundler only follows a call that is made on the result of `createRequire` at once.
  const load = createRequire(import.meta.url);
  try {
    return load("@grpc/grpc-js");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "MODULE_NOT_FOUND") return undefined;
    throw error;
  }
}
