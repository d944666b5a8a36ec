import { readConfLines } from "@leaderlab/lnd-timing";
import type { LessonScenario } from "./lesson.ts";

/** What a reader brings from an own cluster; empty for what stays as the lesson has it. */
export interface OwnSettings {
  /** Lines of an lnd.conf; its times of the election count. */
  readonly conf: string;
  /** A readiness probe, as a shell command. */
  readonly probe: string;
}

/** The settings of lnd that decide how long a failover takes. */
const timings =
  /^(cluster\.leader-session-ttl|healthcheck\.leader\.(interval|timeout|attempts|backoff))$/;

/** Puts them into any lesson. Throws an Error when the text has none of those settings. */
export function withOwnSettings(
  scenario: LessonScenario,
  { conf, probe }: OwnSettings,
): LessonScenario {
  const changed = probe.trim() === "" ? scenario : { ...scenario, probes: true, readiness: probe };
  if (conf.trim() === "") return changed;
  const flags = readSettings(conf)
    .filter(({ name }) => timings.test(name))
    .map(({ name, value }) => `--${name}=${value}`);
  if (flags.length === 0) {
    throw new Error(
      "Your lnd.conf has no election timings: add cluster.leader-session-ttl or healthcheck.leader.*",
    );
  }
  const { lnd = {} } = changed;
  return { ...changed, lnd: { ...lnd, "*": [...(lnd["*"] ?? []), ...flags] } };
}

function readSettings(conf: string) {
  try {
    return readConfLines(conf.replaceAll(/\r\n?/g, "\n")).lines;
  } catch (error) {
    const { line } = error as { readonly line?: number };
    throw new Error(`Line ${line ?? 1} of your lnd.conf is not valid: expected name=value.`);
  }
}
