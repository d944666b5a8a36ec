import { formatGoDuration } from "@leaderlab/golang";
import type { LndConfig } from "./lnd-config.ts";
import type { FlagName } from "./lnd-flags.ts";
import { getReleaseFlags } from "./release-flags.ts";

const secretFlagPattern = /pass|dsn|pw$|macaroonrootkey/i;

/**
 * Returns every flag's value as Go prints it, with passwords redacted.
 * Mirrors: lnd configToFlatMap.
 */
export function describeFlags(config: LndConfig): Readonly<Record<string, string>> {
  const { flagValues, cluster, isDatabaseShared } = config;
  const entries = getReleaseFlags(flagValues.release).rows.map(({ name }) => {
    const text = formatValue(flagValues.get(name as FlagName));
    return [name, secretFlagPattern.test(name) && text !== "" ? "[redacted]" : text];
  });
  return {
    ...Object.fromEntries(entries),
    "cluster.id": cluster.id,
    ...(isDatabaseShared && { "db.backend": "shared" }),
  };
}

function formatValue(value: unknown): string {
  if (typeof value === "bigint") return formatGoDuration(value);
  return Array.isArray(value) ? `[${value.join(" ")}]` : String(value ?? "");
}
