import { join } from "node:path";
import { formatGoDuration, formatGoMs } from "@leaderlab/golang";
import { version } from "../common/version.ts";
import { hasMemberFolder } from "../storage/backend/member-folder.ts";
import type { EtcdConfig } from "./config/etcd-config.ts";
import { parseRetention } from "./config/parse-retention.ts";
import type { Settings } from "./config/settings.ts";

const gibibyte = 1024 ** 3;

/** Returns whether the server starts from a real etcd's data directory. */
export function isInitialized({ readsDataDir, dataDir }: EtcdConfig): boolean {
  return readsDataDir && hasMemberFolder(dataDir);
}

/** Returns the URL fields, which appear in two of etcd's startup lines. */
export function urlFields(config: EtcdConfig) {
  return {
    "initial-advertise-peer-urls": config.peerUrls,
    "listen-peer-urls": config.listenPeerUrls,
    "advertise-client-urls": config.advertiseClientUrls,
    "listen-client-urls": config.listenClientUrls.map((url) => url.text),
    "listen-metrics-urls": config.listenMetricsUrls.map((url) => url.text),
  };
}

/**
 * Returns the fields of the "starting an etcd server" line in etcd's order, without those about the
 * Go runtime. Mirrors: print in etcd server/embed/etcd.go.
 */
export function startupFields(config: EtcdConfig, settings: Settings) {
  const text = (name: string) => settings.text(settings.current(name));
  const number = (name: string) => settings.number(settings.current(name));
  const flag = (name: string) => settings.flag(settings.current(name));
  const duration = (name: string) => formatGoMs(number(name));
  const sorted = (name: string) => settings.list(name).toSorted();
  const quota = number("quota-backend-bytes");
  const retention = retentionText(config);
  return {
    "etcd-version": version,
    "git-sha": "leaderlab",
    "go-os": process.platform,
    "go-arch": process.arch === "x64" ? "amd64" : process.arch,
    "member-initialized": isInitialized(config),
    name: config.name,
    "data-dir": config.dataDir,
    "wal-dir": text("wal-dir"),
    "wal-dir-dedicated": text("wal-dir"),
    "member-dir": join(config.dataDir, "member"),
    "force-new-cluster": flag("force-new-cluster"),
    "heartbeat-interval": duration("heartbeat-interval"),
    "election-timeout": duration("election-timeout"),
    "initial-election-tick-advance": flag("initial-election-tick-advance"),
    "snapshot-count": number("snapshot-count"),
    "max-wals": number("max-wals"),
    "max-snapshots": number("max-snapshots"),
    "snapshot-catchup-entries": number("snapshot-catchup-entries"),
    ...urlFields(config),
    // The local address for outgoing peer connections, which is not simulated.
    "experimental-local-address": "",
    cors: sorted("cors"),
    "host-whitelist": sorted("host-whitelist"),
    "initial-cluster": config.cluster.initial,
    "initial-cluster-state": text("initial-cluster-state"),
    "initial-cluster-token": text("initial-cluster-token"),
    "quota-backend-bytes": quota === 0 ? 2 * gibibyte : quota,
    "max-request-bytes": number("max-request-bytes"),
    "max-concurrent-streams": config.maxConcurrentStreams,
    "pre-vote": flag("pre-vote"),
    "feature-gates": Array.from(settings.gates(), (gate) => gate.join("="))
      .toSorted()
      .join(),
    // etcd 3.6 logs this even when the feature gate is on.
    "initial-corrupt-check": false,
    "corrupt-check-time-interval": duration("corrupt-check-time"),
    "compact-check-time-interval": duration("compact-hash-check-time"),
    "auto-compaction-mode": text("auto-compaction-mode"),
    "auto-compaction-retention": retention,
    "auto-compaction-interval": retention,
    "discovery-url": text("discovery"),
    "discovery-proxy": text("discovery-proxy"),
    "discovery-token": text("discovery-token"),
    "discovery-endpoints": settings.list("discovery-endpoints").join(),
    ...Object.fromEntries(discoveryTimes.map((name) => [name, duration(name)])),
    "discovery-insecure-transport": flag("discovery-insecure-transport"),
    "discovery-insecure-skip-tls-verify": flag("discovery-insecure-skip-tls-verify"),
    ...Object.fromEntries(discoveryKeys.map((name) => [name, text(name)])),
    "downgrade-check-interval": duration("downgrade-check-time"),
    "max-learners": number("max-learners"),
    // etcd enforces the default and ignores the flag.
    "v2-deprecation": "write-only",
  };
}

const discoveryTimes = [
  "discovery-dial-timeout",
  "discovery-request-timeout",
  "discovery-keepalive-time",
  "discovery-keepalive-timeout",
];
const discoveryKeys = ["discovery-cert", "discovery-key", "discovery-cacert", "discovery-user"];

/** Formats the retention. etcd logs a revision count as if it were a duration in nanoseconds. */
function retentionText({ autoCompaction }: EtcdConfig): string {
  const parsed = parseRetention(autoCompaction);
  if (parsed === undefined) return "0s";
  return parsed.mode === "revision"
    ? formatGoDuration(BigInt(parsed.revisions))
    : formatGoMs(parsed.periodMs);
}
