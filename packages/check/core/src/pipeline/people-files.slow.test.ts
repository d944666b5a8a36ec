import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { judgeFile } from "@leaderlab/check-lint";
import { SourceError } from "@leaderlab/check-model";
import { isProblem } from "../testing/is-problem.ts";

const place = (path: string) =>
  fileURLToPath(new URL(`../../../../../test/data/${path}`, import.meta.url));

/** Files as people write them, each with what is wrong in it: `RULE:LINE …`, `holds`, or `not judged`. */
const expected = readFileSync(place("files.tsv"), "utf8")
  .trimEnd()
  .split("\n")
  .map((line) => line.split("\t"));

test("every file of the collection has an expected result", () => {
  assert.deepEqual(expected.map(([file]) => file).toSorted(), readdirSync(place("files")).sort());
  assert.ok(expected.length >= 60);
});

for (const [file = "", result] of expected) {
  test(`${file}: ${result}`, async () => {
    assert.equal(await resultOf(file), result);
  });
}

async function resultOf(file: string): Promise<string> {
  const source = { file, text: readFileSync(place(`files/${file}`), "utf8") };
  try {
    const { findings, judged, unjudged = [] } = await judgeFile(source, { contract: "serving" });
    const found = findings
      .filter((finding) => isProblem(finding) || finding.rule === "PROXY003")
      .map(({ rule, position }) => `${rule}:${position?.line}`);
    if (found.length > 0) return found.toSorted().join(" ");
    return judged === 0 || unjudged.length > 0 ? "not judged" : "holds";
  } catch (error) {
    if (error instanceof SourceError) return "not judged";
    throw error;
  }
}
