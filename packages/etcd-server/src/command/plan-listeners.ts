import { goTexts, splitGoHostPort } from "@leaderlab/golang";
import type { MuxTls } from "@leaderlab/rpc";
import type { ListenAddress, ServedTraffic } from "../api/listeners/listeners.ts";
import { configTexts } from "../common/config-texts.ts";
import { FlagError } from "../common/flag-error.ts";
import type { Log } from "../common/log.ts";
import type { EtcdConfig } from "./config/etcd-config.ts";
import { addressOf, type EtcdUrl, isSecureUrl, isUnixUrl } from "./config/etcd-url.ts";

/** A configured address, before it is opened. */
interface Planned {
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
 * Refuses client URLs that need keys when there are none, and warns about those that ignore keys. Throws FlagError.
 * Mirrors: etcd embed configureClientListeners.
 */
export function checkClientUrls(config: EtcdConfig, hasKeys: boolean, log: Log): void {
  for (const url of clientUrls(config)) {
    const isSecure = isSecureUrl(url);
    const said = { "client-url": url.text };
    if (!isSecure && hasKeys) log("warn", configTexts.keysIgnored, said);
    if (!isSecure && config.tls.clientCertAuth && !config.tls.isAuto) {
      log("warn", configTexts.certAuthIgnored, said);
    }
    if (isSecure && !hasKeys) throw new FlagError(configTexts.keysMissing(url.text), "start");
  }
  if (!hasKeys && config.listenMetricsUrls.some(isSecureUrl)) {
    throw new FlagError(configTexts.metricsKeysMissing, "start");
  }
}

/**
 * Where to listen: URLs with the same address share it, with and without TLS. If there are URLs for HTTP only, the
 * others serve only gRPC. Throws FlagError. Mirrors: etcd embed configureClientListeners, serveMetrics.
 */
export function planListeners(
  config: EtcdConfig,
  tls: MuxTls | undefined,
): readonly ListenAddress[] {
  const isSplit = config.listenClientHttpUrls.length > 0;
  const planned = new Map<string, Planned>();
  const add = (url: EtcdUrl, serves: ServedTraffic) => {
    const isSecure = isSecureUrl(url);
    const address = addressOf(url);
    const known = planned.get(address);
    if (known === undefined) {
      planned.set(address, { url, serves, isSecure, isPlain: !isSecure });
      return;
    }
    if (known.serves !== serves) throw new FlagError(configTexts.bothOnOneUrl(url.text), "start");
    known.isSecure ||= isSecure;
    known.isPlain ||= !isSecure;
  };
  for (const url of config.listenClientUrls) add(url, isSplit ? "grpc" : "grpc+http");
  for (const url of config.listenClientHttpUrls) add(url, "http");
  const places = [...planned.values()];
  for (const url of config.listenMetricsUrls) {
    const isSecure = isSecureUrl(url);
    places.push({ url, serves: "metrics", isSecure, isPlain: !isSecure });
  }
  return places.map((place) => ({
    ...socketOf(place.url),
    serves: place.serves,
    ...(place.isSecure && tls !== undefined && { tls, alsoPlain: place.isPlain }),
  }));
}

function socketOf(url: EtcdUrl): ListenAddress {
  if (isUnixUrl(url)) return { socketPath: addressOf(url) };
  const { host, port } = splitGoHostPort(url.host);
  if (Number(port) > 65_535) {
    throw new FlagError(`listen tcp: ${goTexts.address(port, goTexts.invalidPort)}`, "start");
  }
  return { host, port: Number(port) };
}
