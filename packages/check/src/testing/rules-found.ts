import { judgeFile } from "../check/judge-file.ts";
import type { TrafficContract } from "../model/check-report.ts";

/** The rules that a text breaks and where, in order: `PROXY001 line 3`. */
export async function rulesFoundIn(
  kind: { readonly name: string },
  text: string,
  contract: TrafficContract = "serving",
): Promise<readonly string[]> {
  const { findings } = await judgeFile({ file: "f", text }, { contract, kind: kind.name });
  return findings.map(({ rule, position }) => `${rule} line ${position?.line}`).toSorted();
}
