import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type TestOptions, test } from "node:test";
import { applyDiff } from "../embedding/documented-examples.ts";
import { assertShows } from "../harness/sample-output.ts";
import { root } from "../tidy/source-files.ts";
import type { InstalledCopy } from "./installed-copy.ts";

const read = (path: string) => readFileSync(join(root, path), "utf8");
const listBlocks = (page: string) =>
  [...page.matchAll(/^```(\w*).*\n([\s\S]*?)^```$/gm)].map(([, language = "", text = ""]) => ({
    language,
    text,
  }));
const find = (page: string, pattern: RegExp) =>
  pattern.exec(page)?.[1] ?? assert.fail(`the page has nothing that matches ${pattern}`);

/** Masks port numbers, because a new lab picks other ports if the default ones are in use. */
const maskPorts = (text: string) => text.replace(/:\d{4,5} +/g, ":PORT ");

/**
 * Registers a test that follows the README from top to bottom in an installed package, and compares each
 * command's output with the block below it. Like a reader, it leaves the first lab running throughout.
 */
export function testReadme(getCopy: () => InstalledCopy, options: TestOptions): void {
  test("the README's commands print what it shows", options, async (t) => {
    const readme = read("README.md");
    const blocks = listBlocks(readme);
    const copy = getCopy();
    const folder = join(copy.folder, "readme");
    const run = (command: string) => copy.runIn(folder, "sh", "-c", command);
    mkdirSync(folder);
    // This stands in for `npm start`, which has a test of its own. Only its web UI has the default port.
    const freePorts = ["rpc", "rest", "etcd"].map((name) => `--${name}-port=0`);
    await using first = copy.leaderlab("up", ...freePorts);
    const hasDefaultPort = /ready/.test(await first.line(/ready in|is in use/));
    await using other = hasDefaultPort
      ? undefined
      : copy.leaderlab("up", "--port=0", "--json", ...freePorts);
    // The commands must never reach a lab of someone else's that has the default port.
    const env = other ? `LEADERLAB_API=${JSON.parse(await other.line(/"apiUrl"/)).apiUrl} ` : "";
    t.after(() => run("npx --no leaderlab down --dir .lab"));
    assert.match((await run(find(readme, /^(npx .* help)$/m))).output, /Usage: leaderlab/);

    const exitCodes: (number | null)[] = [];
    let invoice = "";
    for (const [index, { language, text }] of blocks.entries()) {
      if (language !== "sh" || text.startsWith("npm ")) continue;
      let output = "";
      for (const line of text.trim().split("\n")) {
        const result = await run(env + line.replace("INVOICE", invoice));
        output = result.output;
        invoice = /lnbcrt\w+/.exec(output)?.[0] ?? invoice;
        exitCodes.push(result.code);
      }
      assertShows(maskPorts(output), maskPorts(blocks[index + 1]?.text ?? ""));
    }
    // Only the check of the faulty probe fails.
    assert.deepEqual(exitCodes, [0, 0, 0, 0, 1, 0]);
    assert.match((await run(find(readme, /`(npx [^`]* down)`/))).output, /\.lab has stopped/);
    if (!hasDefaultPort) return t.diagnostic("Another program had the default port.");
    const course = await fetch(find(readme, /<(http:[^>]*\/learn\/)>/));
    assert.match(await course.text(), /<title>/);
  });
}

/** Registers a test of the faulty shop in the failover guide. Its fixed version runs with the other examples. */
export function testFirstSweep(getCopy: () => InstalledCopy, options: TestOptions): void {
  test("the failover guide's shop fails as the guide shows", options, async () => {
    const guide = read("docs/guides/failover.md");
    const [source = "", command = "", sample = "", diff = ""] = listBlocks(guide).map(
      ({ text }) => text,
    );
    assert.notEqual(applyDiff(source, diff), source, "the fix must apply to the test");
    const copy = getCopy();
    const folder = join(copy.folder, "first-sweep");
    mkdirSync(folder);
    writeFileSync(join(folder, find(guide, /save this test as `(.*?)`/)), source);
    const { code, output } = await copy.runIn(folder, "sh", "-c", command);
    assert.equal(code, 1);
    // Node's test reporters put their own indentation and prefixes before an error's lines.
    assertShows(output, sample.replace(/^/gm, "…"));
  });
}
