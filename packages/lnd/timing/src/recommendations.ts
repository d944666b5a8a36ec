import { leaderDefaults } from "./leader-defaults.ts";
import type { ProbeSettings, TimingSettings } from "./timing-settings.ts";
import { hasHandover } from "./watchdog.ts";

/** A session TTL and the interval of the leader check that goes with it, both in seconds. */
export interface Profile {
  readonly ttlSeconds: number;
  readonly checkSeconds: number;
}

/**
 * The settings that have been tested on real lnd, and the only ones that leaderlab recommends. The
 * leader check's other options keep lnd's defaults.
 */
export const profiles = {
  /** For Postgres with the fence, and the watchdog with its handover. Only a lost machine costs a TTL. */
  withHandover: { ttlSeconds: 45, checkSeconds: 20 },
  /** For every other cluster. A partitioned leader begins to shut down before it is replaced, but may not finish. */
  withoutHandover: { ttlSeconds: 180, checkSeconds: 45 },
} as const satisfies Record<string, Profile>;

/**
 * The releases that our files deploy, and that the manual says to install. A test holds the examples
 * and the manual to them, and the nightly workflow fails once either program has a newer one.
 */
export const recommendedReleases = { lnd: "0.22.0", etcd: "3.7.5" } as const;

/** The readiness probe to recommend. It needs only programs that lnd's image has. */
export const recommendedProbe = {
  command: "timeout 4 lncli state | grep -q SERVER_ACTIVE",
  /** The command's own time limit, which ends before the probe's timeout. */
  limitSeconds: 4,
  timings: { periodMs: 5000, timeoutMs: 5000, failureThreshold: 2, successThreshold: 1 },
} as const satisfies { command: string; limitSeconds: number; timings: ProbeSettings };

/** Returns the settings with the profile that suits their safeguards. */
export function applyProfile(settings: TimingSettings): TimingSettings {
  const { withHandover, withoutHandover } = profiles;
  const { ttlSeconds, checkSeconds } = hasHandover(settings) ? withHandover : withoutHandover;
  const { attempts, timeoutMs } = leaderDefaults.leaderCheck;
  const leaderCheck = {
    ...settings.leaderCheck,
    intervalMs: checkSeconds * 1000,
    attempts,
    // With the handover, the watchdog sets the timeout.
    ...(settings.handover !== true && { timeoutMs }),
  };
  return { ...settings, ttlSeconds, leaderCheck };
}

/** Returns a profile as lnd's options, such as `cluster.leader-session-ttl=45`. */
export const listProfileOptions = ({ ttlSeconds, checkSeconds }: Profile) =>
  [
    `cluster.leader-session-ttl=${ttlSeconds}`,
    `healthcheck.leader.interval=${checkSeconds}s`,
  ] as const;

/** Writes lnd's options or flags as sections of an lnd.conf, and changes to the probe as comments. */
export function toConfLines(changes: readonly string[]): string[] {
  const lines = changes.flatMap((change) => {
    const [, option, section] = /^(?:--)?((\w+)\..*)$/.exec(change) ?? [];
    return option === undefined ? `; also set the readiness ${change}` : [`[${section}]`, option];
  });
  return [...new Set(lines)];
}

const formatProfile = (profile: Profile) => listProfileOptions(profile).join(" and ");

/** The clause that accompanies every recommendation of the watchdog or the fence. */
export const safeguardCaveat = "the watchdog and the fence have not run in production";

/** The sentence that accompanies the profile without the handover. */
export const profileCaveat = "Without the watchdog, a long TTL only shortens split brain.";

/** The sentences that recommend each profile. */
export const profileAdvice = {
  withHandover: `Run lnd on Postgres with the watchdog, its handover and the fence, and set ${formatProfile(profiles.withHandover)}. Note that ${safeguardCaveat}.`,
  withoutHandover: `Without the handover, set ${formatProfile(profiles.withoutHandover)}. ${profileCaveat}`,
} as const;

/** The whole advice on the TTL and the leader check. */
export const timingAdvice = `${profileAdvice.withHandover} ${profileAdvice.withoutHandover}`;
