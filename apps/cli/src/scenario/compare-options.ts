import { UsageError } from "@leaderlab/options";
import { anyString, type FlagValues, flag, toggle } from "../command-line/flag.ts";

/** The options of `scenario run --real --compare`. */
export interface CompareOptions {
  /** The scenario's file or built-in name, as given. */
  readonly source: string;
  readonly reportPath: string | undefined;
}

/** The flags that compare a real run with its prediction. */
export const compareFlags = {
  compare: toggle(
    "With --real: show the simulation beside the real run, and save both for leaderlab replay. The exit code then says whether they agree.",
  ),
  report: flag({
    placeholder: "FILE",
    help: "With --compare: the report's path. Default: NAME.report.json.",
    read: anyString,
  }),
};

/** Returns undefined without `--compare`. Throws a UsageError for a flag that needs another. */
export function readCompareOptions(
  { compare, report, real }: FlagValues<typeof compareFlags> & { readonly real: boolean },
  source: string,
): CompareOptions | undefined {
  if (compare && !real) throw new UsageError("--compare requires --real");
  if (!compare && report !== undefined) throw new UsageError("--report requires --compare");
  if (report === "") throw new UsageError("--report takes the name of a file");
  return compare ? { source, reportPath: report } : undefined;
}
