import assert from "node:assert/strict";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import type { CheckReport } from "@leaderlab/check-model";
import { formatReports } from "@leaderlab/check-report";
import * as fc from "fast-check";
import { hostileReports } from "../../packages/check/report/src/testing/hostile-reports.ts";
import {
  brokenReport,
  goodReport,
  sampleSource,
} from "../../packages/check/report/src/testing/sample-reports.ts";
import { runToEnd } from "../harness/child-process.ts";
import { buildGo } from "../harness/go-program.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const built = temporaryFolder();
const { program, skip } = buildGo("sarif", built.path);
after(() => built[Symbol.dispose]());
const options = { skip, timeout: 240_000 };
const source = fileURLToPath(new URL("go", import.meta.url));
const sourceOf = (file: string) => (file === "deploy/lnd.yaml" ? sampleSource : undefined);
const asSarif = (reports: readonly CheckReport[]) => formatReports(reports, "sarif", { sourceOf });

/** Validates a log against the SARIF 2.1.0 schema and returns the violations. */
async function offences(log: string): Promise<readonly string[]> {
  const list = ["go", "list", "-m", "-f", "{{.Dir}}", "github.com/owenrumney/go-sarif/v3"] as const;
  const module = await runToEnd(list, { cwd: source });
  const { code, output } = await runToEnd([program, module.output.trim()], { input: log });
  assert.ok(code === 0 || code === 1, output);
  return output.split("\n").filter((line) => line !== "");
}

test("SARIF is valid against its schema, whatever a report contains", options, async () => {
  const evil = await fc.sample(hostileReports, { numRuns: 8 });
  for (const reports of [[brokenReport, goodReport], [], ...evil]) {
    assert.deepEqual(await offences(asSarif(reports)), []);
  }
});

test("the schema rejects missing and extra properties", options, async () => {
  const log = JSON.parse(asSarif([brokenReport]));
  delete log.runs[0].results[0].message;
  log.runs[0].tool.driver.color = "red";
  assert.deepEqual((await offences(JSON.stringify(log))).toSorted(), [
    "runs.0.results.0: message is required",
    "runs.0.tool.driver: Additional property color is not allowed",
  ]);
});
