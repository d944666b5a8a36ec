import { toMs } from "@leaderlab/golang";
import { sessionTtlSeconds } from "@leaderlab/lnd-timing";
import { hasChange } from "../versions/version-changes.ts";
import { defaultValue, type FlagSettings, setFlag } from "./flag-settings.ts";
import { readLndConf } from "./lnd-conf.ts";
import type { HealthCheckConfig } from "./lnd-config.ts";
import { type FlagName, lndFlagRow } from "./lnd-flags.ts";
import type { LndRelease } from "./lnd-release.ts";
import { defaultInRelease, getReleaseFlags } from "./release-flags.ts";

/**
 * The settings that determine how long a lease lasts, and how soon a leader notices that its lease
 * has expired.
 */
export interface LeaderSettings {
  readonly sessionTtlSeconds: number;
  readonly leaderCheck: HealthCheckConfig;
}

/** The lnd flags that make up `LeaderSettings`. */
export const leaderSettingFlags = [
  "cluster.leader-session-ttl",
  "healthcheck.leader.interval",
  "healthcheck.leader.attempts",
  "healthcheck.leader.timeout",
  "healthcheck.leader.backoff",
] as const satisfies readonly FlagName[];

/** Returns the options that an lnd.conf sets. Throws a `ConfError` with path and line. */
export function readConfSettings(
  { path, text }: { readonly path: string; readonly text: string },
  release: LndRelease,
): FlagSettings {
  const onUnknownSection = hasChange(release, "unknownSection") ? undefined : () => {};
  return readLndConf(path, text, getReleaseFlags(release).root, onUnknownSection);
}

/**
 * Reads the leader settings from flags and an optional lnd.conf. Flags take precedence, and the
 * defaults are those of `release`. A release before 0.18.3 has no leader check, and so 0 attempts.
 * Other settings in the file are parsed but not validated. Throws a `ConfError`
 * with path and line, or a `GoValueError` for an invalid flag value.
 */
export function readLeaderSettings(
  conf: { readonly path: string; readonly text: string } | undefined,
  flags: Readonly<Partial<Record<(typeof leaderSettingFlags)[number], string>>>,
  release: LndRelease,
): LeaderSettings {
  const settings: FlagSettings = conf === undefined ? new Map() : readConfSettings(conf, release);
  for (const name of leaderSettingFlags) {
    const text = flags[name];
    if (text !== undefined) setFlag(settings, lndFlagRow(name), text);
  }
  const getSetting = (name: FlagName) => {
    const row = lndFlagRow(name);
    return settings.get(name) ?? defaultValue(row, defaultInRelease(row, release));
  };
  const getDurationMs = (name: FlagName) => toMs(getSetting(name) as bigint);
  const ttl = getSetting("cluster.leader-session-ttl") as number;
  return {
    sessionTtlSeconds: sessionTtlSeconds(ttl),
    leaderCheck: {
      intervalMs: getDurationMs("healthcheck.leader.interval"),
      attempts: hasChange(release, "leaderCheck")
        ? (getSetting("healthcheck.leader.attempts") as number)
        : 0,
      timeoutMs: getDurationMs("healthcheck.leader.timeout"),
      backoffMs: getDurationMs("healthcheck.leader.backoff"),
    },
  };
}
