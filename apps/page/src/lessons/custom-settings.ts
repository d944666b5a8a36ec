import { readConfLines } from "@leaderlab/lnd-timing";
import type { LessonScenario } from "./lesson.ts";

/** Settings from the reader's own cluster. An empty string keeps the lesson's. */
export interface CustomSettings {
  /** Lines from an lnd.conf. Only the election timings are used. */
  readonly conf: string;
  /** A readiness probe, as a shell command. */
  readonly probe: string;
}

/** Matches the lnd settings that determine how long a failover takes. */
const timingSettingPattern =
  /^(cluster\.leader-session-ttl|healthcheck\.leader\.(interval|timeout|attempts|backoff))$/;

/**
 * Applies the reader's settings to a scenario. Throws if `conf` is invalid or has no election
 * timings.
 */
export function applyCustomSettings(
  scenario: LessonScenario,
  { conf, probe }: CustomSettings,
): LessonScenario {
  const withProbe =
    probe.trim() === "" ? scenario : { ...scenario, probes: true, readiness: probe };
  if (conf.trim() === "") return withProbe;
  const flags = readTimings(conf).map(({ name, value }) => `--${name}=${value}`);
  if (flags.length === 0) {
    throw new Error(
      "Your lnd.conf has no election timings: add cluster.leader-session-ttl or healthcheck.leader.*",
    );
  }
  const { lnd = {} } = withProbe;
  return { ...withProbe, lnd: { ...lnd, "*": [...(lnd["*"] ?? []), ...flags] } };
}

/** Returns the election timings in the lines of an lnd.conf. Throws if a line is invalid. */
export function readTimings(conf: string) {
  try {
    const { lines } = readConfLines(conf.replaceAll(/\r\n?/g, "\n"));
    return lines.filter(({ name }) => timingSettingPattern.test(name));
  } catch (error) {
    const { line } = error as { readonly line?: number };
    throw new Error(`Line ${line ?? 1} of your lnd.conf is not valid: expected name=value.`);
  }
}
