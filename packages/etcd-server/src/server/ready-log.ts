import type { ListenAddress } from "../api/listeners/listeners.ts";
import type { Log } from "../common/log.ts";
import type { MemberIdentity } from "../common/member-identity.ts";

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
export function logServing(place: ListenAddress, address: string, log: Log): void {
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
