import { formatGoDuration } from "@leaderlab/golang";
import type { FlagValues } from "./flag-values.ts";
import type { FlagName } from "./lnd-flags.ts";
import { getReleaseFlags } from "./release-flags.ts";

/** The flag values that each configuration was built from, by a section that its copies share. */
const flagValues = new WeakMap<object, FlagValues>();
const secretFlagPattern = /pass|dsn|pw$|macaroonrootkey/i;

/** The parts of an `LndConfig` that are used here. */
interface DescribedConfig {
  readonly cluster: { readonly id: string };
  readonly isDatabaseShared?: boolean;
}

export function rememberFlags({ cluster }: DescribedConfig, values: FlagValues): void {
  flagValues.set(cluster, values);
}

/** Returns every flag's value as Go prints it, with passwords redacted. Mirrors: lnd configToFlatMap. */
export function describeFlags({
  cluster,
  isDatabaseShared,
}: DescribedConfig): Readonly<Record<string, string>> {
  const values = flagValues.get(cluster);
  if (values === undefined) return {};
  const entries = getReleaseFlags(values.release).rows.map(({ name }) => {
    const value = values.get(name as FlagName);
    if (typeof value === "bigint") return [name, formatGoDuration(value)];
    const text = Array.isArray(value) ? `[${value.join(" ")}]` : String(value ?? "");
    return [name, secretFlagPattern.test(name) && text !== "" ? "[redacted]" : text];
  });
  return {
    ...Object.fromEntries(entries),
    "cluster.id": cluster.id,
    ...(isDatabaseShared && { "db.backend": "shared" }),
  };
}
