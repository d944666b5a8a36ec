import type { ListenAddress } from "../api/listeners/listeners.ts";
import type { Log } from "../common/log.ts";
import { memberIdentity } from "../common/member-identity.ts";
import { logPublished, logServing } from "../server/ready-log.ts";
import type { EtcdConfig } from "./config/etcd-config.ts";
import type { Settings } from "./config/settings.ts";
import { startupFields, urlFields } from "./startup-fields.ts";

/** Logs "starting an etcd server". Tools read the version and the settings from that line. */
export function logStarting(config: EtcdConfig, settings: Settings, log: Log): void {
  log("info", "starting an etcd server", startupFields(config, settings));
}

/**
 * Logs the startup lines that test harnesses wait for. The "serving" lines repeat for each address.
 */
export function announce(
  config: EtcdConfig,
  server: { readonly endpoints: readonly string[] },
  listen: readonly ListenAddress[],
  log: Log,
): void {
  const identity = memberIdentity(config.peerUrls, config.cluster.token);
  const member = { "local-member-id": identity.memberId.toString(16) };
  const cluster = { "cluster-id": identity.clusterId.toString(16) };
  log("info", "now serving peer/client/metrics", { ...member, ...urlFields(config) });
  for (const url of config.listenMetricsUrls) log("info", "serving metrics", { address: url.text });
  logPublished({ ...config, ...identity }, log);
  log("info", "set initial cluster version", { ...cluster, ...member, "cluster-version": "3.6" });
  const clientAddresses = listen.filter(({ serves }) => serves !== "metrics");
  for (const [index, listener] of clientAddresses.entries()) {
    const [, address = ""] = (server.endpoints[index] ?? "").split("://");
    logServing(listener, address, log);
  }
}
