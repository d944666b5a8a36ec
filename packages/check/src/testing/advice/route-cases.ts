import { applyTextEdits, soundCompose, type TextEdit } from "../sound-clusters.ts";
import type { AdviceCase } from "./advice-case.ts";

/** Creates a case from a mistake in a sound file. Its advice is followed by `fix`, or else by undoing the mistake. */
export function createCase(
  text: string,
  mistake: TextEdit,
  says: string,
  fix?: TextEdit,
): AdviceCase {
  return {
    variant: `${mistake[0].trim()} becomes ${mistake[1].trim() || "nothing"}`,
    file: text === soundCompose ? "compose.yaml" : "lnd.yaml",
    text: applyTextEdits(text, [mistake]),
    follow: { says: [says], edit: fix === undefined ? text : [fix] },
  };
}

export const flag = (text: string) => `            - --${text}\n`;
