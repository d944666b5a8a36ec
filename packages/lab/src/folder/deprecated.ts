import { formatEnvLine } from "@leaderlab/options";

/** @deprecated Use `formatEnvLine` or `quoteForShell` from `@leaderlab/options`. */
export function quote(value: string): string {
  return formatEnvLine("", value).slice("=".length);
}
