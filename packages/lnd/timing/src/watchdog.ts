import type { TimingSettings } from "./timing-settings.ts";

/**
 * The shortest TTL that the watchdog accepts. lnd renews after a third of the TTL, so a much
 * shorter lease comes within the watchdog's margin although nothing is wrong.
 */
export const minWatchdogTtlSeconds = 10;

/** The fixed times of examples/cluster/watchdog.sh and fence.sql. */
export const guardTimes = {
  /** How long an lnd that may have resigned gets to exit by itself. */
  resignGraceMs: 500,
  /** How long lnd runs after a frozen host wakes. Nothing schedules the watchdog before it. */
  wakeUpMs: 500,
  /** Upper bound on the handover's etcdctl calls, assuming a nearby etcd and an unloaded host. */
  handoverMs: 500,
  /** How long the fence waits for the old leader's sessions to end. */
  fenceGraceMs: 3000,
} as const;

/** The lnd options that the watchdog sets for the handover. They override the user's own. */
export const handoverOptions = { "healthcheck.leader.timeout": "1h" } as const;

/** `handoverOptions` as the flags that end lnd's command line. */
export const handoverFlags: readonly string[] = Object.entries(handoverOptions).map(
  ([name, value]) => `--${name}=${value}`,
);

/** Returns how long before a lease can expire the watchdog kills, and how often it reads the lease. */
export function getWatchdogSchedule(ttlSeconds: number) {
  const marginSeconds = 2 + Math.floor(ttlSeconds / 30);
  return { marginMs: marginSeconds * 1000, intervalMs: Math.floor(marginSeconds / 2) * 1000 };
}

/** The safeguards that the handover needs. `reason` completes the sentence "The handover …". */
export const handoverRule = {
  needs: { watchdog: true, fence: true },
  reason: "is part of the watchdog, and is safe only with the fence",
} as const;

/** Whether the safeguards that the handover needs are on. */
export function allowsHandover(
  safeguards: Partial<Record<keyof typeof handoverRule.needs, boolean | undefined>>,
): boolean {
  return safeguards.watchdog === true && safeguards.fence === true;
}

type Guards = Pick<TimingSettings, "watchdog" | "handover" | "database">;

/** Returns whether the timings assume the fence, as they do for any node with the watchdog on Postgres. */
export function assumesFence({ watchdog = false, database }: Guards): boolean {
  return watchdog && database === "postgres";
}

/** Whether the times allow for the handover. */
export function hasHandover(settings: Guards): boolean {
  const { handover, watchdog } = settings;
  return handover === true && allowsHandover({ watchdog, fence: assumesFence(settings) });
}
