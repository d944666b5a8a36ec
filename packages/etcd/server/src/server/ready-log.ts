import type { ListenAddress } from "../api/listeners/listeners.ts";
import type { Log } from "../common/log.ts";
import type { MemberIdentity } from "../common/member-identity.ts";

/** Logs that the member has published its name and client URLs to the cluster. */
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

/** Logs that a listener has started serving clients. `address` is `host:port`. */
export function logServing(listener: ListenAddress, address: string, log: Log): void {
  const { serves: traffic = "grpc+http", tls, alsoPlain } = listener;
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
