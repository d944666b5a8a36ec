import { nearRules, ruleIdOf, ruleLines, ruleTable } from "@leaderlab/check-lint";
import { ruleIds } from "@leaderlab/check-model";
import { InputError } from "@leaderlab/options";
import { quoteInput, wrapText } from "@leaderlab/text";
import { type CommandLine, defineCommand } from "../command-line/command-line.ts";
import { toggle } from "../command-line/flag.ts";
import { formatJsonReport } from "../terminal/json-report.ts";

const flags = { json: toggle("Print the rules in full, as one JSON object.") };

interface ExplainOptions {
  readonly names: readonly string[];
  readonly isJson: boolean;
}

const explainCommandLine: CommandLine<typeof flags, ExplainOptions> = {
  name: "explain",
  forms: ["[RULE ...] [flags]"],
  about:
    "Explains a rule of `leaderlab check`: why it matters and how to fix it, with examples. Without a RULE, lists all rules.",
  flags,
  examples: ["", "PROBE001"],
  notes: "Exit code 0; 2 for an unknown rule.",
  allowPositionals: true,
  read: ({ json }, names) => ({ names, isJson: json }),
};

/**
 * Runs `leaderlab explain`, which prints rules in full or lists them all. Exits with 2 for an
 * unknown rule.
 */
export const runExplain = defineCommand(explainCommandLine, ({ names, isJson }, terminal) => {
  const ids = names.length === 0 ? ruleIds : names.map(findRule);
  if (isJson) {
    const rules = ids.map((id) => {
      const { family, severity, title, reason, advice, example } = ruleTable[id];
      return { id, family, severity, title, reason, advice, example };
    });
    terminal.out(formatJsonReport({ rules }));
  } else if (names.length === 0) {
    for (const id of ids) {
      const { severity, title } = ruleTable[id];
      const prefix = `${id.padEnd(9)}  ${severity.padEnd(7)}  `;
      terminal.out(wrapText(`${prefix}${title}\n`, terminal.columns, prefix.length));
    }
  } else terminal.out(`${ids.map((id) => renderRule(id, terminal.columns)).join("\n\n")}\n`);
  return { code: 0 };
});

function renderRule(id: (typeof ruleIds)[number], width: number | undefined): string {
  const [title = "", ...body] = ruleLines(id, width);
  return [wrapText(title, width), ...body].join("\n");
}

function findRule(text: string): (typeof ruleIds)[number] {
  const id = ruleIdOf(text);
  if (id !== undefined) return id;
  const similar = nearRules(text);
  const hint =
    similar.length > 0
      ? `did you mean ${similar.join(", ")}?`
      : `available rules:\n${ruleIds.join(" ")}`;
  throw new InputError(`unknown rule ${quoteInput(text)}; ${hint}`);
}
