import assert from "node:assert/strict";
import { test } from "node:test";
import { probeRules } from "../findings/probes/probe-rules/all-probe-rules.ts";
import type { Finding } from "../model/finding.ts";
import { type RuleId, ruleIds } from "../model/rule-id.ts";
import type { AdviceCase, AdviceCases } from "../testing/advice/advice-case.ts";
import { rolloutCases, startCases, timeCases } from "../testing/advice/cluster-cases.ts";
import { exec, kubernetesCluster, probe } from "../testing/advice/deployments.ts";
import { entryCases } from "../testing/advice/entry-cases.ts";
import { probeCases } from "../testing/advice/probe-cases.ts";
import { proxyCases } from "../testing/advice/proxy-cases.ts";
import { routeCases } from "../testing/advice/route-cases.ts";
import { proposeFixes } from "./fix/fix-file.ts";
import { judgeFile } from "./judge-file.ts";

const cases: AdviceCases = {
  ...entryCases,
  ...probeCases,
  ...proxyCases,
  ...timeCases,
  ...rolloutCases,
  ...startCases,
  ...routeCases,
};

/** Turns the example of a probe rule into a case, so that a new rule needs no row of its own. */
function toExampleCases(id: RuleId): readonly AdviceCase[] {
  const example = probeRules.find((rule) => rule.id === id)?.example;
  if (example === undefined) return [];
  const render = (text: string) => {
    const [, role = "readiness", script = ""] = /^(?:(\w+)Probe: )?(.*)$/s.exec(text) ?? [];
    return kubernetesCluster(probe(exec(script), role));
  };
  return [{ ...render(example.wrong), follow: { says: [], edit: render(example.right).text } }];
}

async function followAdvice(
  row: AdviceCase,
  finding: Finding,
  all: readonly Finding[],
): Promise<string> {
  const { file, text, follow, contract = "serving" } = row;
  if (follow === "fix") return (await proposeFixes({ file, text }, { contract })).text;
  for (const [index, words] of follow.says.entries()) {
    const advice = (index === 0 ? [finding] : all).map((item) => item.advice).join("\n");
    assert.ok(advice.includes(words), `"${words}" is not in: ${advice}`);
  }
  if (typeof follow.edit === "string") return follow.edit;
  return follow.edit.reduce((edited, [from, to]) => edited.split(from).join(to), text);
}

for (const id of ruleIds) {
  const rows = cases[id] ?? toExampleCases(id);
  if (rows.length === 0)
    test(`${id} has a case`, () => assert.fail(`Add a case for ${id} to testing/advice.`));
  for (const row of rows) {
    test(`following the advice of ${id} removes it and causes no other finding: ${row.variant}`, async () => {
      const { file, contract = "serving" } = row;
      const before = await judgeFile({ file, text: row.text }, { contract });
      const finding = before.findings.find(({ rule }) => rule === id);
      assert.ok(finding, `the case has only ${before.findings.map(({ rule }) => rule)}`);
      const text = await followAdvice(row, finding, before.findings);
      const after = await judgeFile({ file, text }, { contract });
      const others = before.findings.filter(({ rule }) => rule !== id);
      // The notes about outages describe lnd's default timings. An error hides them.
      const isNew = ({ rule, severity }: Finding) =>
        !others.some((other) => other.rule === rule && other.severity === severity) &&
        !(id === "TIME001" && (rule === "TIME003" || rule === "TIME004")) &&
        // A partition is simulated only on a database that nodes can share.
        !(id === "ROUTE004" && rule === "TIME004");
      const describe = ({ rule, message }: Finding) => `${rule}: ${message}`;
      assert.deepEqual(after.findings.filter(isNew).map(describe), []);
      // A finding also disappears when the file can no longer be judged.
      assert.ok(after.judged > 0);
      assert.ok((after.unjudged ?? []).length <= (before.unjudged ?? []).length);
    });
  }
}
