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
 * Registers a test that follows the README from top to bottom in an installed package, and compares each
 * command's output with the block below it. Like a reader, it leaves the first lab running throughout.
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
    // This stands in for `npm start`, which has a test of its own. Only its page has the default port.
    const freePorts = ["rpc", "rest", "etcd"].map((name) => `--${name}-port=0`);
    await using first = copy.leaderlab("up", "--peer", ...freePorts);
    const hasDefaultPort = /ready/.test(await first.line(/ready in|is in use/));
    t.after(() => run("npx --no leaderlab down --dir .lab"));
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
      if (text.includes(" up ")) await payAndStop(run);
    }
    // `up` and the scenario succeed. The shop's test and the probe's check fail.
    assert.deepEqual(exitCodes, [0, 1, 0, 1]);
    if (!hasDefaultPort) return t.diagnostic("Another program had the default port.");
    const course = await fetch(findInReadme(/<(http:[^>]*\/learn\/)>/));
    assert.match(await course.text(), /<title>/);
  });
}

/** Runs the commands that the README gives in the text after `up`, which name no lab. */
async function payAndStop(run: (command: string) => Promise<{ readonly output: string }>) {
  const added = await run(".lab/bin/lncli addinvoice 1000");
  const invoice = /lnbcrt\w+/.exec(added.output)?.[0] ?? assert.fail(added.output);
  const pay = findInReadme(/`(npx [^`]* pay .*?)`/).replace("INVOICE", invoice);
  assert.match((await run(pay)).output, /alice paid lnd 1,000 sat/);
  assert.match((await run(findInReadme(/`(npx [^`]* down)`/))).output, /\.lab has stopped/);
}
