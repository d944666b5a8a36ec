/**
 * Generates docs/reference/rules.md from the rule table of `leaderlab check`. `npm run gen` runs this script,
 * and test/rules.test.ts fails if the page is stale.
 */
import { writeFileSync } from "node:fs";
import { ruleLines, ruleTable } from "@leaderlab/check-lint";
import { policy, type RuleFamily, type RuleId, ruleIds } from "@leaderlab/check-model";
import { codeBlock, generatedBy, table } from "./reference/markdown.ts";

const page = new URL("../docs/reference/rules.md", import.meta.url);

const families: readonly (readonly [RuleFamily, heading: string, examples: string])[] = [
  ["probe", "Probes", "pass on a standby, restart a healthy node, or hang"],
  ["proxy", "Proxies", "miss the leader, break streams, or run a write twice"],
  ["time", "Times and node IDs", "allow a split brain"],
  ["rollout", "Rollouts, drains and Services on Kubernetes", "never finish, or reach standbys"],
  ["start", "Start commands and supervisors", "keep a node from starting, or leave it down"],
  ["route", "Routes to the leader", "break a failover, or put mainnet funds at risk"],
];

/** Renders the page in the package, which leaves the list of rules to `leaderlab explain`. */
export function renderRules(): string {
  const rows = families.map(([family, heading, examples]) => {
    const ids = listRuleIds(family);
    return [`${ids[0]} to ${ids.at(-1)}`, heading, examples];
  });
  return `# Rules

${generatedBy("write-rules.ts")}

These are the mistakes that [\`leaderlab check\`](../guides/check.md) finds. \`leaderlab explain\` lists them, and \`leaderlab explain PROBE001\` says why a rule matters and how to follow it, with examples. A rule's id is never reused.

${table(["rules", "check", "for mistakes that"], rows)}

## Severity

A finding's severity depends on the harm that it does, and the first row that applies decides.

| the consequence | is |
|---|---|
${policy.map(({ text, weight }) => `| ${text} | ${weightNames[weight]} |`).join("\n")}
`;
}

const weightNames = {
  unjudged: "not judged",
  note: "a note",
  warning: "a warning",
  error: "an error",
};

const listRuleIds = (family: RuleFamily) => ruleIds.filter((id) => ruleTable[id].family === family);

/** Renders each rule as `leaderlab explain` prints it. The site adds this to the page. */
export function explainRules(): string {
  const explain = (id: RuleId) =>
    `### ${id}: ${ruleTable[id].title}\n\n${codeBlock(ruleLines(id, 80))}`;
  return families
    .flatMap(([family, heading]) => [`## ${heading}`, ...listRuleIds(family).map(explain)])
    .join("\n\n");
}

if (import.meta.main) writeFileSync(page, renderRules());
