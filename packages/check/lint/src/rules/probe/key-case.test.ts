import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../analysis/judge-file.ts";
import { manifest } from "../../testing/manifest.ts";
import { createRuleLinter, curl } from "../../testing/rule-linter.ts";

test("PROBE001 points at the key, wherever it is written", async () => {
  const { lint, rules } = createRuleLinter("PROBE001");
  for (const script of [
    `${curl} | jq .State | grep A`,
    `${curl} | jq -r '.["State"]'`,
    `lncli state | jq -r .STATE`,
    `${curl} | grep -q '"State":"SERVER_ACTIVE"'`,
    `x=$(${curl} | jq -r '.State // empty'); [ "$x" = SERVER_ACTIVE ]`,
  ]) {
    const [finding] = (await lint(script)).findings.filter(({ rule }) => rule === "PROBE001");
    const { column = 0, endColumn = 0 } = finding?.position ?? {};
    assert.match(script.slice(column - 1, endColumn - 1), /^(State|STATE)$/, script);
  }
  assert.ok(!(await rules(`${curl} | jq -r .state | grep -q State`)).includes("PROBE001"));
});

test("PROBE001 finds its place in folded and quoted YAML too", async () => {
  for (const command of [
    `command: [sh, -c, '${curl} | jq .''State'' | grep A']`,
    `command: [sh, -c, "x=\\"1\\"; ${curl} | jq .State | grep A"]`,
    `command:\n${" ".repeat(14)}- sh\n${" ".repeat(14)}- -c\n${" ".repeat(14)}- >-\n${" ".repeat(16)}${curl}\n${" ".repeat(16)}| jq .State\n${" ".repeat(16)}| grep A`,
  ]) {
    const text = manifest({ probe: ["exec:", `  ${command}`] });
    const source = { file: "m.yaml", text };
    const { findings } = await judgeFile(source, { contract: "serving" });
    const {
      line = 0,
      column = 0,
      endColumn = 0,
    } = findings.find(({ rule }) => rule === "PROBE001")?.position ?? {};
    assert.equal(text.split("\n")[line - 1]?.slice(column - 1, endColumn - 1), "State", command);
  }
});
