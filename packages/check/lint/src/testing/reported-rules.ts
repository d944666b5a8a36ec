import type { TrafficContract } from "@leaderlab/lnd-timing";
import { judgeFile } from "../analysis/judge-file.ts";

/** Lists the rules that a text breaks, such as `PROXY001 line 3`. */
export async function listReportedRules(
  kind: { readonly name: string },
  text: string,
  contract: TrafficContract = "serving",
): Promise<readonly string[]> {
  const { findings } = await judgeFile({ file: "f", text }, { contract, kind: kind.name });
  return findings.map(({ rule, position }) => `${rule} line ${position?.line}`).toSorted();
}
