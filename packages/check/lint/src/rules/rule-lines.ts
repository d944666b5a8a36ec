import type { RuleId } from "@leaderlab/check-model";
import { wrapText } from "@leaderlab/text";
import { ruleTable } from "./rule-table.ts";

/** Formats a rule's documentation for a terminal. Text other than examples is wrapped at `width`. */
export function ruleLines(id: RuleId, width = 100): readonly string[] {
  const { title, severity, reason, advice, example } = ruleTable[id];
  const formatSection = (heading: string, text: string) =>
    text === "" ? [] : ["", heading, ...wrapText(`    ${text}`, width, 0).split("\n")];
  const indent = (text: string) => text.split("\n").map((line) => `    ${line}`);
  return [
    `${id} (${severity}): ${title}`,
    ...formatSection("Why", reason),
    ...formatSection("Instead", advice),
    ...(example.wrong === "" ? [] : ["", "Wrong", ...indent(example.wrong)]),
    ...(example.right === "" ? [] : ["", "Right", ...indent(example.right)]),
  ];
}
