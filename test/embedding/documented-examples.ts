import assert from "node:assert/strict";
import { cpSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { freePort } from "../harness/free-port.ts";
import { projectFiles, root, type SourceFile } from "../tidy/source-files.ts";

/** A complete file for one test runner: a code block of a page, or a file in examples/. */
export interface Example {
  /** Such as `docs/guides/etcd.md:12` or `examples/failover.test.js`. */
  readonly name: string;
  /** `node:test`, `vitest`, `jest`, or `node` for a plain program. */
  readonly runner: string;
  readonly code: string;
  /** Where `writeExamples` puts it, without the extension. It runs in that path's folder. */
  readonly stem: string;
}

/** The runner of a file in examples/, by the word before its `.js`. */
export const runnersBySuffix: Readonly<Record<string, string>> = {
  test: "node:test",
  vitest: "vitest",
  jest: "jest",
  node: "node",
};

/**
 * Finds the examples in the README, in the manual and in examples/. Those in examples/race take
 * real seconds, so only test/race runs them.
 */
export function findExamples(files = projectFiles()): readonly Example[] {
  return files.flatMap((file) => {
    if (/^(README|docs\/.+)\.md$/.test(file.path)) return extractExamples(file);
    if (file.path.startsWith("examples/race/")) return [];
    const [, stem, suffix = ""] = /^(examples\/.*\.(\w+))\.js$/.exec(file.path) ?? [];
    const runner = runnersBySuffix[suffix];
    return stem && runner ? [{ name: file.path, runner, code: file.text, stem }] : [];
  });
}

/**
 * Extracts the code blocks that name a runner, such as "```js node:test". A tag with a dot is a
 * file name, not a runner. If the page fixes an example with a diff, the result has that fix.
 */
function extractExamples({ path, text }: SourceFile): readonly Example[] {
  return [...text.matchAll(/^```(?:ts|js) ([^\s.]+)\n(.*?)^```$/gms)].map((match) => {
    const [, runner = "", written = ""] = match;
    const diff = /^```diff\n(.*?)^```$/ms.exec(text.slice(match.index))?.[1];
    const code = diff === undefined ? written : applyDiff(written, diff);
    const name = `${path}:${text.slice(0, match.index).split("\n").length}`;
    return { name, runner, code, stem: `examples/${name.replace(/\W+/g, "-")}` };
  });
}

/** Replaces a diff's removed lines with its added lines, if `code` has them. */
export function applyDiff(code: string, diff: string): string {
  const [removed = "", added = ""] = [/^-(.*\n)/gm, /^\+(.*\n)/gm].map((pattern) =>
    [...diff.matchAll(pattern)].map(([, line]) => line).join(""),
  );
  return removed === "" ? code : code.replace(removed, () => added);
}

/**
 * Replaces the fixed ports of examples/check/own-proxy.test.js with free ones, because several test
 * files run the examples at the same time.
 */
export async function moveToFreePorts(code: string): Promise<string> {
  let moved = code;
  for (const port of new Set(code.match(/\b26_90\d\b/g))) {
    moved = moved.replaceAll(port, String(await freePort()));
  }
  return moved;
}

/**
 * Copies examples/ into `folder`, so that an example finds the files beside it, and writes each
 * example to its stem plus `extension`.
 */
export async function writeExamples(
  folder: string,
  examples: readonly Example[],
  extension: string,
) {
  const source = join(root, "examples");
  if (existsSync(source)) cpSync(source, join(folder, "examples"), { recursive: true });
  for (const { stem, code } of examples) {
    mkdirSync(dirname(join(folder, stem)), { recursive: true });
    writeFileSync(join(folder, stem + extension), await moveToFreePorts(code));
  }
}

/** Fails unless the output of node:test, Vitest or Jest reports a test that passed. */
export function assertTestsPassed(output: string): void {
  const summary = /^[#ℹ] pass [1-9]|^ +Tests +[1-9]\d* passed|^Tests: +[1-9]\d* passed/m;
  assert.match(stripVTControlCharacters(output), summary, `no test ran:\n${output}`);
}
