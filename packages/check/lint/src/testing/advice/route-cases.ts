import { applyTextEdits, soundCompose, type TextEdit } from "../sound-clusters.ts";
import type { AdviceCase } from "./advice-case.ts";

/** Creates a case by applying `mistake` to a correct file. The advice is followed with `fix`, or by undoing it. */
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
