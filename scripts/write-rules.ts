/**
 * Generates docs/reference/rules.md from the rule table of `leaderlab check`. `npm run gen` runs this script,
 * and test/rules.test.ts fails if the page is stale.
 */
import { writeFileSync } from "node:fs";
import { ruleTable } from "@leaderlab/check-lint";
import { policy, type RuleFamily, type RuleId, ruleIds } from "@leaderlab/check-model";
import { slugify } from "./manual/markdown.ts";
import { generatedBy, toMarkdown } from "./reference/markdown.ts";

const page = new URL("../docs/reference/rules.md", import.meta.url);

const families: readonly (readonly [RuleFamily, string])[] = [
  ["probe", "Probes"],
  ["proxy", "Proxies"],
  ["time", "Times"],
  ["rollout", "Rollouts, drains and Services on Kubernetes"],
  ["start", "How nodes are started"],
  ["route", "The route from clients to the leader"],
];

/** Every remedy that uses `timeout` ends with this sentence. The page prints it once. */
const reaperAdvice = "In a container, `timeout` needs a PID 1 that reaps orphans (PROBE025).";

/** Renders the page as Markdown. */
export function renderRules(): string {
  const parts = families.map(([family, heading]) => {
    const rules = ruleIds.filter((id) => ruleTable[id].family === family);
    return `## ${heading}\n\n${rules.map(section).join("\n")}`;
  });
  return `# Rules

${generatedBy("write-rules.ts")}

These are the rules of [\`leaderlab check\`](../guides/check.md), each with its remedy. A rule's id is never reused.
Many remedies use \`timeout\`. ${reaperAdvice}

\`leaderlab explain PROBE001\` says why a rule matters, with examples. You can also [silence a finding](../guides/check.md#silence-a-finding).

## Severity

A finding's severity depends on the harm that it does, and the first row that applies decides. Each rule below lists its usual severity.

| the consequence | is |
|---|---|
${policy.map(({ text, weight }) => `| ${text} | ${weightNames[weight]} |`).join("\n")}

${parts.join("\n")}`;
}

const weightNames = {
  unjudged: "not judged. The report says how to supply the missing input",
  note: "a note",
  warning: "a warning",
  error: "an error",
};

const severityNames = { error: "Error", warning: "Warning", note: "Note" };

/** Renders a rule. A remedy that several rules share is printed only for the first. */
function section(id: RuleId): string {
  const { severity, reason, advice } = ruleTable[id];
  const first = ruleIds.find((other) => advice && ruleTable[other].advice === advice) ?? id;
  const heading = `### ${formatHeading(id)}\n\n${severityNames[severity]}.`;
  if (first !== id)
    return `${heading} The remedy is that of [${first}](#${slugify(formatHeading(first))}).\n`;
  // The terminal prints the advice as plain text, so its lncli commands have no backticks.
  const text = (advice || reason)
    .replace(` ${reaperAdvice}`, "")
    .replace(/(?:timeout \d+ )?lncli (?:state|getinfo) .*?(?=\)|\.(?: |$))/g, "`$&`");
  return `${heading} ${toMarkdown(text)}\n`;
}

function formatHeading(id: RuleId): string {
  return `${id}: ${ruleTable[id].title}`;
}

if (import.meta.main) writeFileSync(page, renderRules());
