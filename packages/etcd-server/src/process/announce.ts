import type { EtcdConfig } from "../config/etcd-config.ts";
import type { Settings } from "../config/settings.ts";
import type { ListenAddress } from "../listeners/listeners.ts";
import type { Log } from "../log/log.ts";
import { type MemberIdentity, memberIdentity } from "./member-identity.ts";
import { startupFields, urlFields } from "./startup-fields.ts";

/** `"msg":"starting an etcd server","etcd-version":…`: tools read the version and the settings from it. */
export function logStarting(config: EtcdConfig, settings: Settings, log: Log): void {
  log("info", "starting an etcd server", startupFields(config, settings));
}

/** The lines that test harnesses wait for; the last two or three once per address. */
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
  const places = listen.filter(({ serves }) => serves !== "metrics");
  for (const [index, place] of places.entries()) {
    const [, address = ""] = (server.endpoints[index] ?? "").split("://");
    announcePlace(place, address, log);
  }
}

/** The others know the member's name and where its clients find it. */
export function logPublished(
  { name, advertiseClientUrls, memberId, clusterId }: PublishedMember,
  log: Log,
): void {
  log("info", "published local member to cluster through raft", {
    "local-member-id": memberId.toString(16),
    "local-member-attributes": `{Name:${name} ClientURLs:[${advertiseClientUrls.join(" ")}]}`,
    "cluster-id": clusterId.toString(16),
    "publish-timeout": "7s",
  });
}

interface PublishedMember extends MemberIdentity {
  readonly name: string;
  readonly advertiseClientUrls: readonly string[];
}

/** A place where clients are answered from now on; `address` as `host:port`. */
export function announcePlace(place: ListenAddress, address: string, log: Log): void {
  const { serves: traffic = "grpc+http", tls, alsoPlain } = place;
  log("info", "ready to serve client requests");
  const reportHealth = () => {
    if (traffic === "http") return;
    log("info", "grpc service status changed", { service: "", status: "SERVING" });
  };
  if (tls === undefined || alsoPlain === true) {
    reportHealth();
    const warning = "serving client traffic insecurely; this is strongly discouraged!";
    log("info", warning, { traffic, address });
  }
  if (tls === undefined) return;
  reportHealth();
  log("info", "serving client traffic securely", { traffic, address });
}
