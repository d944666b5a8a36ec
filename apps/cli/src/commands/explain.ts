import { nearRules, ruleIdOf, ruleIds, ruleLines, ruleTable } from "@leaderlab/check/rules";
import { type CommandLine, defineCommand } from "../command-line/command-line.ts";
import type { Flag } from "../command-line/flag.ts";

const explainCommandLine: CommandLine<Record<never, Flag>, readonly string[]> = {
  name: "explain",
  forms: ["[RULE ...]"],
  about:
    "Explains a rule of `leaderlab check`: why it matters and how to fix it, with examples. Without a RULE, lists all rules.",
  flags: {},
  examples: ["", "PROBE001"],
  notes: "Exit code 0; 2 for an unknown rule.",
  allowPositionals: true,
  read: (_values, rules) => rules,
};

/**
 * Runs `leaderlab explain`, which prints rules in full or lists them all. Exits with 2 for an
 * unknown rule.
 */
export const runExplain = defineCommand(explainCommandLine, (names, terminal) => {
  if (names.length === 0) {
    for (const id of ruleIds) {
      const { severity, title } = ruleTable[id];
      terminal.out(`${id.padEnd(9)}  ${severity.padEnd(7)}  ${title}\n`);
    }
    return { code: 0 };
  }
  const rules = names.map((text) => ({ text, id: ruleIdOf(text) }));
  for (const { text, id } of rules) {
    if (id !== undefined) continue;
    const similar = nearRules(text);
    const hint = similar.length > 0 ? `did you mean ${similar.join(", ")}?` : "available rules:";
    terminal.err(`leaderlab explain: unknown rule "${text}"; ${hint}\n`);
    if (similar.length === 0) terminal.err(`${ruleIds.join(" ")}\n`);
    return { code: 2 };
  }
  const texts = rules.flatMap(({ id }) => (id === undefined ? [] : [ruleLines(id).join("\n")]));
  terminal.out(`${texts.join("\n\n")}\n`);
  return { code: 0 };
});
