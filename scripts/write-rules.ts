/**
 * Generates docs/reference/rules.md from the rule table of `leaderlab check`. `npm run gen` runs this script,
 * and test/rules.test.ts fails if the page is stale.
 */
import { writeFileSync } from "node:fs";
import { ruleLines, ruleTable } from "@leaderlab/check-lint";
import { policy, type RuleFamily, type RuleId, ruleIds } from "@leaderlab/check-model";
import { bulletList, codeBlock, generatedBy, toMarkdown } from "./reference/markdown.ts";

const page = new URL("../docs/reference/rules.md", import.meta.url);

const families: readonly (readonly [RuleFamily, string])[] = [
  ["probe", "Probes"],
  ["proxy", "Proxies"],
  ["time", "Times"],
  ["rollout", "Rollouts, drains and Services on Kubernetes"],
  ["start", "How nodes are started"],
  ["route", "The route from clients to the leader"],
];

/** Renders the page as Markdown. `renderFamily` decides how much it says about each rule. */
export function renderRules(renderFamily = listRules): string {
  const parts = families.map(([family, heading]) => {
    const rules = ruleIds.filter((id) => ruleTable[id].family === family);
    return `## ${heading}\n\n${renderFamily(rules)}\n`;
  });
  return `# Rules

${generatedBy("write-rules.ts")}

These are the mistakes that [\`leaderlab check\`](../guides/check.md) finds. \`leaderlab explain PROBE001\` says why a rule matters and how to follow it, with examples. A rule's id is never reused.

## Severity

A finding's severity depends on the harm that it does, and the first row that applies decides. Each rule below lists its usual severity.

| the consequence | is |
|---|---|
${policy.map(({ text, weight }) => `| ${text} | ${weightNames[weight]} |`).join("\n")}

${parts.join("\n")}`;
}

const weightNames = {
  unjudged: "not judged",
  note: "a note",
  warning: "a warning",
  error: "an error",
};

function listRules(ids: readonly RuleId[]): string {
  return bulletList(
    ids.map((id) => `${id} (${ruleTable[id].severity}): ${toMarkdown(ruleTable[id].title)}`),
  );
}

/** Renders each rule as `leaderlab explain` prints it. The site shows this instead of the list. */
export function explainRules(ids: readonly RuleId[]): string {
  return ids
    .map((id) => `### ${id}: ${ruleTable[id].title}\n\n${codeBlock(ruleLines(id, 80))}`)
    .join("\n\n");
}

if (import.meta.main) writeFileSync(page, renderRules());
