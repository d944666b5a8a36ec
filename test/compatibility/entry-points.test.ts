import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { root } from "../tidy/source-files.ts";
import { formatName, listPublishedNames, readSnapshot } from "./published-names.ts";

test("the package exports the values and types in entry-points.txt, and no others", async () => {
  const published = (await listPublishedNames()).map(formatName);
  const expected = readSnapshot().map(formatName);
  const differences = [
    ...published.filter((line) => !expected.includes(line)).map((line) => `+ ${line}`),
    ...expected.filter((line) => !published.includes(line)).map((line) => `- ${line}`),
  ];
  assert.ok(
    differences.length === 0,
    `The built package differs from test/compatibility/entry-points.txt:\n${differences.join("\n")}\n` +
      "If you mean to add or remove a name, edit its line there. A removal needs an upgrade step in CHANGELOG.md.",
  );
});

test("leaderlab/clock and leaderlab/lncli do not load the servers", () => {
  const servers = /\b(?:function|class) (?:startEtcd|startCluster|startRace|checkPaths)\(/;
  assert.match(readLoadedCode("etcd.js"), servers);
  for (const file of ["clock.js", "lncli.js"]) assert.ok(!servers.test(readLoadedCode(file)), file);
});

/** Returns the code of a file in dist/, and of all the chunks that importing it loads. */
function readLoadedCode(entry: string): string {
  const files = new Set([entry]);
  let code = "";
  for (const file of files) {
    const text = readFileSync(join(root, "dist", file), "utf8");
    for (const [, chunk = ""] of text.matchAll(/(?:from|import) "\.\/([^"]+)"/g)) files.add(chunk);
    code += text;
  }
  return code;
}
