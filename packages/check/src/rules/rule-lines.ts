import type { RuleId } from "../model/rule-id.ts";
import { ruleTable } from "./rule-table.ts";

/**
 * Formats a rule's full documentation for a terminal. Everything except the examples is wrapped at
 * `width`.
 */
export function ruleLines(id: RuleId, width = 100): readonly string[] {
  const { title, severity, reason, advice, example } = ruleTable[id];
  const formatSection = (heading: string, text: string) =>
    text === "" ? [] : ["", heading, ...wrapText(text, width)];
  const lines = (text: string) => text.split("\n").map((line) => `    ${line}`);
  return [
    `${id} (${severity}): ${title}`,
    ...formatSection("Why", reason),
    ...formatSection("Instead", advice),
    ...(example.wrong === "" ? [] : ["", "Wrong", ...lines(example.wrong)]),
    ...(example.right === "" ? [] : ["", "Right", ...lines(example.right)]),
  ];
}

function wrapText(text: string, width: number): readonly string[] {
  const lines: string[] = [];
  let line = "   ";
  for (const word of text.split(" ")) {
    if (line.length + 1 + word.length > width && line.trim() !== "") {
      lines.push(line);
      line = "   ";
    }
    line += ` ${word}`;
  }
  return [...lines, line];
}
