import { GoValueError, parseGoDuration, parseGoInteger, toMs } from "@leaderlab/golang";
import { configTexts } from "../../common/config-texts.ts";
import type { AutoCompaction } from "../../storage/auto-compactor.ts";
import type { EtcdConfig } from "./etcd-config.ts";

const hourMs = 3_600_000;

/**
 * Parses the auto-compaction flags. Returns undefined if compaction is off. Throws GoValueError.
 * Mirrors: etcd embed parseCompactionRetention.
 */
export function parseRetention({
  mode,
  retention,
}: EtcdConfig["autoCompaction"]): AutoCompaction | undefined {
  const count = parseCount(retention);
  const isPeriodic = mode === "periodic";
  if (count === 0) return undefined;
  if (count !== undefined) {
    return isPeriodic ? { mode, periodMs: count * hourMs } : { mode: "revision", revisions: count };
  }
  const nanoseconds = parseDuration(retention);
  if (nanoseconds === 0n) return undefined;
  if (nanoseconds < 0n) {
    throw new GoValueError(configTexts.notSimulated(`--auto-compaction-retention=${retention}`));
  }
  // In revision mode, etcd treats a duration's nanoseconds as the number of revisions.
  return isPeriodic
    ? { mode, periodMs: toMs(nanoseconds) }
    : { mode: "revision", revisions: Number(nanoseconds) };
}

function parseDuration(text: string): bigint {
  try {
    return parseGoDuration(text);
  } catch (error) {
    throw new GoValueError(configTexts.compactionRetention((error as Error).message));
  }
}

function parseCount(text: string): number | undefined {
  try {
    const value = parseGoInteger(text, { bits: 64, isSigned: true, anyBase: false });
    return value < 0n ? undefined : Number(value);
  } catch {
    return undefined;
  }
}
