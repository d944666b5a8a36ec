import assert from "node:assert/strict";
import { test } from "node:test";
import { type Finding, type RuleId, readFence } from "@leaderlab/check-model";
import { judgeFile } from "../../analysis/judge-file.ts";
import { proposeFixes } from "../../fix/fix-file.ts";
import type { AdviceCase } from "./advice-case.ts";

/** Tests that a rule reports each case, and that following its advice removes the finding without causing another. */
export function testAdvice(id: RuleId, rows: readonly AdviceCase[]): void {
  for (const row of rows) {
    test(`following the advice of ${id} removes it and causes no other finding: ${row.variant}`, async () => {
      const { file } = row;
      const settings = toSettings(row);
      const judge = (text: string) =>
        judgeFile({ file, text }, { ...settings, fence: readFence([{ file, text }]) });
      const before = await judge(row.text);
      const finding = before.findings.find(({ rule }) => rule === id);
      assert.ok(finding, `the case has only ${before.findings.map(({ rule }) => rule)}`);
      const text = await followAdvice(row, finding, before.findings);
      const after = await judge(text);
      const others = before.findings.filter(({ rule }) => rule !== id);
      const isNew = ({ rule, severity }: Finding) =>
        !others.some((other) => other.rule === rule && other.severity === severity) &&
        // Neither an upgrade nor `fix` adds flags, so the notes on lnd's default timings may remain.
        !(id === "TIME001" && /TIME00[34]/.test(rule) && file !== "lnd.conf") &&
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

/** The cases are about nodes without no-rest-tls. */
const toSettings = ({ contract = "serving" }: AdviceCase) => ({
  contract,
  restApi: { hasTls: true, ports: [8080] },
});

async function followAdvice(
  row: AdviceCase,
  finding: Finding,
  all: readonly Finding[],
): Promise<string> {
  const { file, text, follow } = row;
  if (follow === "fix") return (await proposeFixes({ file, text }, toSettings(row))).text;
  for (const [index, words] of follow.says.entries()) {
    const advice = (index === 0 ? [finding] : all).map((item) => item.advice).join("\n");
    assert.ok(advice.includes(words), `"${words}" is not in: ${advice}`);
  }
  if (typeof follow.edit === "string") return follow.edit;
  return follow.edit.reduce((edited, [from, to]) => edited.split(from).join(to), text);
}
