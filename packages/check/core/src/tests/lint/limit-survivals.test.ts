import assert from "node:assert/strict";
import { test } from "node:test";
import { readSettings } from "@leaderlab/check-lint";
import { applyTextEdits, soundManifest, type TextEdit } from "@leaderlab/check-lint/testing";
import type { RuleId } from "@leaderlab/check-model";
import { checkFile } from "../../pipeline/project/check-paths.ts";

async function listAnswers(edit: TextEdit, ignore: readonly RuleId[] = []) {
  const { survivals = [] } = await checkFile(
    { file: "lnd.yaml", text: applyTextEdits(soundManifest, [edit]) },
    readSettings("checkFile", { isLintOnly: true, ignore }),
  );
  return survivals.flatMap(({ answers }) => answers.map(({ holds, detail }) => holds || detail));
}

const edits = [
  ["PROBE002", [" | grep -q SERVER_ACTIVE", ""]],
  ["PROBE015", [/ +readinessProbe:.*?timeoutSeconds: 5\n/s.exec(soundManifest)?.[0] ?? "?", ""]],
  ["ROLLOUT006", ["spec: {selector", "spec: {publishNotReadyAddresses: true, selector"]],
] as const;

for (const [rule, edit] of edits) {
  test(`a cluster whose standbys get traffic survives nothing: ${rule}`, async () => {
    const detail = "clients also reach standbys, which cannot serve them";
    assert.deepEqual(await listAnswers(edit), [detail, detail, detail]);
  });
}

test("traffic to standbys that the user has accepted does not count", async () => {
  for (const [rule, edit] of [edits[0], edits[2]])
    assert.deepEqual(await listAnswers(edit, [rule]), [true, true, true]);
});
