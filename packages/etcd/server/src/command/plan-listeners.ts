import { goTexts, splitGoHostPort } from "@leaderlab/golang";
import type { MuxTls } from "@leaderlab/rpc";
import type { ListenAddress, ServedTraffic } from "../api/listeners/listeners.ts";
import { configTexts } from "../common/config-texts.ts";
import { FlagError } from "../common/flag-error.ts";
import type { Log } from "../common/log.ts";
import type { EtcdConfig } from "./config/etcd-config.ts";
import { type EtcdUrl, isSecureUrl, isUnixUrl, toBindAddress } from "./config/etcd-url.ts";

/** A configured address that has not been bound yet. */
interface PlannedListener {
  readonly url: EtcdUrl;
  isSecure: boolean;
  isPlain: boolean;
  readonly serves: ServedTraffic;
}

/** Whether any client address uses TLS. */
export function needsTls(config: EtcdConfig): boolean {
  return clientUrls(config).some(isSecureUrl) || config.listenMetricsUrls.some(isSecureUrl);
}

const clientUrls = (config: EtcdConfig) => [
  ...config.listenClientUrls,
  ...config.listenClientHttpUrls,
];

/**
 * Throws FlagError if there is a TLS URL but no certificate. Warns if a certificate is set but a
 * URL is plaintext. Mirrors: etcd embed configureClientListeners.
 */
export function checkClientUrls(config: EtcdConfig, hasCertificate: boolean, log: Log): void {
  for (const url of clientUrls(config)) {
    const isSecure = isSecureUrl(url);
    const fields = { "client-url": url.text };
    if (!isSecure && hasCertificate) log("warn", configTexts.keysIgnored, fields);
    if (!isSecure && config.tls.clientCertAuth && !config.tls.isAuto) {
      log("warn", configTexts.certAuthIgnored, fields);
    }
    if (isSecure && !hasCertificate)
      throw new FlagError(configTexts.keysMissing(url.text), "start");
  }
  if (!hasCertificate && config.listenMetricsUrls.some(isSecureUrl)) {
    throw new FlagError(configTexts.metricsKeysMissing, "start");
  }
}

/**
 * Returns the addresses to listen on. An http and an https URL with the same address share one
 * listener. If --listen-client-http-urls is set, the client URLs serve only gRPC. Throws FlagError.
 * Mirrors: etcd embed configureClientListeners, serveMetrics.
 */
export function planListeners(
  config: EtcdConfig,
  tls: MuxTls | undefined,
): readonly ListenAddress[] {
  const hasSeparateHttpUrls = config.listenClientHttpUrls.length > 0;
  const planned = new Map<string, PlannedListener>();
  const add = (url: EtcdUrl, serves: ServedTraffic) => {
    const isSecure = isSecureUrl(url);
    const address = toBindAddress(url);
    const existing = planned.get(address);
    if (existing === undefined) {
      planned.set(address, { url, serves, isSecure, isPlain: !isSecure });
      return;
    }
    if (existing.serves !== serves)
      throw new FlagError(configTexts.bothOnOneUrl(url.text), "start");
    existing.isSecure ||= isSecure;
    existing.isPlain ||= !isSecure;
  };
  for (const url of config.listenClientUrls) add(url, hasSeparateHttpUrls ? "grpc" : "grpc+http");
  for (const url of config.listenClientHttpUrls) add(url, "http");
  const listeners = [...planned.values()];
  for (const url of config.listenMetricsUrls) {
    const isSecure = isSecureUrl(url);
    listeners.push({ url, serves: "metrics", isSecure, isPlain: !isSecure });
  }
  return listeners.map((listener) => ({
    ...toListenAddress(listener.url),
    serves: listener.serves,
    ...(listener.isSecure && tls !== undefined && { tls, alsoPlain: listener.isPlain }),
  }));
}

function toListenAddress(url: EtcdUrl): ListenAddress {
  if (isUnixUrl(url)) return { socketPath: toBindAddress(url) };
  const { host, port } = splitGoHostPort(url.host);
  if (Number(port) > 65_535) {
    throw new FlagError(`listen tcp: ${goTexts.address(port, goTexts.invalidPort)}`, "start");
  }
  return { host, port: Number(port) };
}
