import assert from "node:assert/strict";
import { test } from "node:test";
import { onLine } from "@leaderlab/check-lint/testing";
import {
  type CheckReport,
  combineRuns,
  formatAction,
  formatExitCodes,
} from "@leaderlab/check-model";
import { assertRows } from "@leaderlab/check-model/testing";
import { visibleText } from "@leaderlab/text";
import { conclusionOf, overallOutcome } from "./conclusion.ts";
import { shortText } from "./short-text.ts";
import { finding, late, passed, reportOf } from "./testing/report-parts.ts";

test("texts for people are cut, quoted and escaped where they need to be", async () => {
  const warning = { ...finding, severity: "warning" } as const;
  const edits = [{ position: onLine(1), text: "" }];
  await assertRows(
    (parts: Partial<CheckReport>) => conclusionOf(reportOf(parts)),
    [
      [{ isEmpty: true }, "Nothing to judge."],
      [{ isEmpty: true, problems: ["x".repeat(10_001)] }, `Not judged: ${"x".repeat(9999)}…`],
      [
        { findings: [warning, warning] },
        "No errors, but 2 warnings: no other rule is broken. Not checked: the real images, secrets, servers and network. To test a running cluster, use leaderlab drill.",
      ],
      [
        { target: "-", findings: [{ ...finding, edits, position: onLine(1, 1, 1, "-") }] },
        "Broken: PROBE001. Next: npx --no leaderlab explain PROBE001",
      ],
      [
        { target: "b.yaml", findings: [{ ...finding, edits }] },
        "Broken: PROBE001. Next: npx --no leaderlab explain PROBE001",
      ],
    ],
  );
  assert.deepEqual([overallOutcome([]), shortText("abc", 3)], ["could-not-run", "abc"]);
  assert.equal(visibleText("\x01\u061c"), "\\x01\\u061c");
  assert.deepEqual([[passed], [late], [passed, late]].map(combineRuns), ["yes", "no", "mixed"]);
  assert.deepEqual(
    [formatExitCodes([]), formatExitCodes([{ ...passed, exitCode: null }])],
    ["–", "–"],
  );
  const services = ["", "a"].map((service) => formatAction({ kind: "grpc", port: 1, service }));
  assert.deepEqual(services, ["grpc.health.v1 at port 1", "grpc.health.v1 at port 1, service a"]);
});

test("a suggested command has the whole path, with its control characters escaped", () => {
  const folder = "my deployments/".repeat(20);
  const target = `${folder}\x1b[2J.yaml`;
  const findings = [{ ...finding, edits: [], position: onLine(1, 1, 1, target) }];
  assert.equal(
    conclusionOf(reportOf({ target, findings })),
    `Broken: PROBE001. Next: npx --no leaderlab fix '${folder}\\x1b[2J.yaml'`,
  );
});
