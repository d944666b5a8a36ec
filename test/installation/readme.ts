import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestOptions, test } from "node:test";
import { applyDiff } from "../embedding/documented-examples.ts";
import { assertShows } from "../harness/sample-output.ts";
import { root } from "../tidy/source-files.ts";
import type { InstalledCopy } from "./installed-copy.ts";

const readme = readFileSync(join(root, "README.md"), "utf8");
const blocks = [...readme.matchAll(/^```(\w*).*\n([\s\S]*?)^```$/gm)].map(
  ([, language = "", text = ""]) => ({ language, text }),
);
const readBlock = (language: string) =>
  blocks.find((block) => block.language === language)?.text ?? assert.fail(language);

const findInReadme = (pattern: RegExp) =>
  pattern.exec(readme)?.[1] ?? assert.fail(`the README has nothing that matches ${pattern}`);

/** Masks port numbers, because a new lab picks other ports if the default ones are in use. */
const maskPorts = (text: string) => text.replace(/:\d{4,5} +/g, ":PORT ");

/**
 * Registers a test that follows the README in an installed package, and compares each command's
 * output with the block below it. The npm commands and the course have tests of their own.
 */
export function testReadme(getCopy: () => InstalledCopy, options: TestOptions): void {
  test("the README's commands print what it shows", options, async (t) => {
    const copy = getCopy();
    const folder = join(copy.folder, "readme");
    const run = (command: string) => copy.runIn(folder, "sh", "-c", command);
    mkdirSync(folder);
    const source = readBlock("js");
    assert.notEqual(applyDiff(source, readBlock("diff")), source, "the fix must apply to the test");
    writeFileSync(join(folder, findInReadme(/save the test as `(.*?)`/)), source);
    // The .env keeps a command away from any other lab that has the default port.
    const runOnLab = (command: string) => run(`set -a; . .lab/.env && ${command}`);
    const down = findInReadme(/`(npx [^`]* down)`/);
    t.after(async () => assert.match((await runOnLab(down)).output, /has stopped/));
    assert.match((await run(findInReadme(/^(npx .* help)$/m))).output, /Usage: leaderlab/);

    const exitCodes: (number | null)[] = [];
    for (const [index, { language, text }] of blocks.entries()) {
      if (language !== "sh" || text.startsWith("npm ")) continue;
      const { code, output } = await run(text);
      const sample = maskPorts(blocks[index + 1]?.text ?? "");
      // Node's test reporters put their own indentation and prefixes before an error's lines.
      const isTestRun = text.startsWith("node --test");
      assertShows(maskPorts(output), isTestRun ? sample.replace(/^/gm, "…") : sample);
      exitCodes.push(code);
    }
    // `up` and the scenario succeed. The shop's test and the probe's check fail.
    assert.deepEqual(exitCodes, [0, 1, 0, 1]);

    const added = await run("npx --no leaderlab lncli --dir .lab addinvoice 1000");
    const pay = findInReadme(/`(npx [^`]* pay .*?)`/);
    const paid = await runOnLab(pay.replace("INVOICE", /lnbcrt\w+/.exec(added.output)?.[0] ?? ""));
    assert.match(paid.output, /alice paid lnd 1,000 sat/);
  });
}
