import { createRequire } from "node:module";
import { isIP } from "node:net";
import {
  checkServerIdentity,
  createSecureContext,
  type PeerCertificate,
  type SecureContext,
} from "node:tls";
import type * as grpcJs from "@grpc/grpc-js";
import type { ChannelCredentials, ChannelOptions, ClientOptions } from "@grpc/grpc-js";
import type { ClientTls } from "./client-tls.ts";

/** Mirrors: etcd clientv3 defaultMaxCallRecvMsgSize. */
const etcdMaxResponseBytes = 2 ** 31 - 1;

/**
 * Returns options that make another grpc-js-based library, such as etcd3, use these TLS settings.
 * This allows skipping verification, which etcd3 itself does not support.
 */
export function channelOptionsFor(tls: ClientTls | undefined): ClientOptions {
  return {
    // Tells `createEtcd3Client` that this factory uses the bundle's copy of grpc-js.
    "leaderlab.bundled_grpc": 1,
    channelFactoryOverride: (
      address: string,
      _credentials: ChannelCredentials,
      options: ChannelOptions,
    ) =>
      new (grpc().Channel)(address, channelCredentials(address, tls), {
        ...options,
        ...channelOptions(address, tls, etcdMaxResponseBytes),
      }),
  };
}

let grpcModule: typeof grpcJs | undefined;

/** Loads grpc-js on first use, because many processes never create a client. */
export function grpc(): typeof grpcJs {
  grpcModule ??= createRequire(import.meta.url)("@grpc/grpc-js") as typeof grpcJs;
  return grpcModule;
}

/** Returns the credentials for an address. Without `tls`, they are for plaintext. */
export function channelCredentials(
  address: string,
  tls: ClientTls | undefined,
): ChannelCredentials {
  const { credentials } = grpc();
  if (tls === undefined) return credentials.createInsecure();
  const { ca = null, key = null, cert = null, insecureSkipVerify = false } = tls;
  const host = parseHost(address);
  const verification = {
    rejectUnauthorized: !insecureSkipVerify,
    checkServerIdentity: (_name: string, certificate: PeerCertificate) =>
      insecureSkipVerify ? undefined : checkServerIdentity(host, certificate),
  };
  if (insecureSkipVerify && ca === null && key === null && cert === null) {
    insecureContext ??= createSecureContext({ ca: [] });
    return credentials.createFromSecureContext(insecureContext, verification);
  }
  return credentials.createSsl(ca, key, cert, verification);
}

/**
 * A shared context for clients that skip verification. It saves loading the system's certificate
 * authorities, which takes about 5 ms per client.
 */
let insecureContext: SecureContext | undefined;

/**
 * Returns the channel options for an address.
 * - TLS forbids IP addresses in SNI, so `localhost` is sent instead. The certificate is still
 * verified against the IP address.
 * - HTTP proxies from the environment are ignored, as in lncli.
 * - Each client gets its own connection, so that a slow reader cannot block other clients.
 */
export function channelOptions(
  address: string,
  tls: ClientTls | undefined,
  maxResponseBytes: number,
): ChannelOptions {
  return {
    "grpc.max_receive_message_length": maxResponseBytes,
    "grpc.enable_http_proxy": 0,
    "grpc.use_local_subchannel_pool": 1,
    ...(tls !== undefined &&
      isIP(parseHost(address)) !== 0 && { "grpc.ssl_target_name_override": "localhost" }),
  };
}

/**
 * Returns the host of `host:port` or `[::1]:port`. A Unix socket counts as localhost, as in
 * grpc-go.
 */
function parseHost(address: string): string {
  if (address.startsWith("unix:")) return "localhost";
  return address.replace(/:\d+$/, "").replace(/^\[(.*)\]$/, "$1");
}
