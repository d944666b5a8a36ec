import { type Slip, wiredCompose, withSlips } from "../wired-clusters.ts";
import type { AdviceCase } from "./advice-case.ts";

/** Creates a case from a slip in a sound file. Its advice is followed by `edit`, or else by undoing the slip. */
export function createCase(text: string, slip: Slip, says: string, edit?: Slip): AdviceCase {
  return {
    variant: `${slip[0].trim()} becomes ${slip[1].trim() || "nothing"}`,
    file: text === wiredCompose ? "compose.yaml" : "lnd.yaml",
    text: withSlips(text, [slip]),
    follow: { says: [says], edit: edit === undefined ? text : [edit] },
  };
}

export const flag = (text: string) => `            - --${text}\n`;
