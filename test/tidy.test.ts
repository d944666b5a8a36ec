import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { importCycles, importsOf, npmHomes, targetOf } from "./tidy/imports.ts";
import {
  projectFiles,
  root,
  type SourceFile,
  shippedFiles,
  typeScriptFiles,
  workspaceSources,
} from "./tidy/source-files.ts";

const maxFileLines = 400;
const maxFunctionLines = 70;

/** Fails with all violations at once, one per line. */
function none(offences: readonly string[]): void {
  if (offences.length > 0) assert.fail(`\n${offences.join("\n")}`);
}

const places = (file: SourceFile, pattern: RegExp) =>
  file.text
    .split("\n")
    .flatMap((line, index) =>
      pattern.test(line) ? [`${file.path}:${index + 1}: ${line.trim()}`] : [],
    );

test("no file is longer than 400 lines", () => {
  none(
    typeScriptFiles()
      .map(({ path, text }) => ({ path, lines: text.split("\n").length }))
      .filter(({ lines }) => lines > maxFileLines)
      .map(({ path, lines }) => `${path} has ${lines} lines`),
  );
});

test("no function is longer than 70 lines", () => {
  none(
    shippedFiles().flatMap((file) =>
      functionLengths(file.text)
        .filter(({ lines }) => lines > maxFunctionLines)
        .map(({ name, lines }) => `${file.path}: ${name} has ${lines} lines`),
    ),
  );
});

/** Measures top-level functions and methods, up to the closing brace at the same indentation. */
function functionLengths(text: string): { name: string; lines: number }[] {
  const lines = text.split("\n");
  return lines.flatMap((line, start) => {
    const name =
      /^(?: {2})?(?:export )?(?:async )?(?:function\*? |static |get )?(#?\w+)\(.*\{$|^(?:export )?(?:async )?function\*? (\w+)/.exec(
        line,
      );
    if (name === null || /^ {2}(if|for|while|switch|return)\b/.test(line)) return [];
    const indent = /^ */.exec(line)?.[0] ?? "";
    const end = lines.findIndex(
      (candidate, index) => index > start && candidate.startsWith(`${indent}}`),
    );
    return end < 0 ? [] : [{ name: name[1] ?? name[2] ?? "", lines: end - start + 1 }];
  });
}

test("every file is named in kebab-case", () => {
  none(
    typeScriptFiles()
      .map(({ path }) => path)
      .filter(
        (path) =>
          !/^[a-z0-9-]+(\.d|(\.property)?(\.slow)?\.test)?\.tsx?$/.test(
            path.split("/").at(-1) ?? "",
          ),
      ),
  );
});

test("time and randomness come only from the clock package", () => {
  const own = /(?<!socket\.)\b(Date\.now|Math\.random|setTimeout|setInterval)\(|new Date\(\)/;
  none(
    typeScriptFiles()
      .filter(
        ({ path }) => !path.startsWith("packages/shared/clock/") && path !== "test/tidy.test.ts",
      )
      .flatMap((file) => places(file, own)),
  );
});

test("each restricted npm package is imported only where allowed", () => {
  none(
    typeScriptFiles().flatMap((file) =>
      importsOf(file)
        .map(targetOf)
        .filter((target) => npmHomes[target]?.test(file.path) === false)
        .map((target) => `${file.path} must not import ${target}`),
    ),
  );
});

test("there are no import cycles, including type imports and test helpers", () => {
  none(importCycles(workspaceSources()).map((cycle) => cycle.join(" -> ")));
});

test("every dependency is pinned to one version", () => {
  none(
    projectFiles()
      .filter(({ path }) => path.endsWith("package.json"))
      .flatMap(({ path, text }) => {
        const { dependencies = {}, devDependencies = {} } = JSON.parse(text);
        return Object.entries({ ...dependencies, ...devDependencies })
          .filter(([, version]) => !/^(npm:\w+@)?\d+\.\d+\.\d+(-\w+)?$/.test(String(version)))
          .map(([name, version]) => `${path}: ${name}@${version}`);
      }),
  );
});

test("the lockfile lists optional dependencies for all platforms and no registry URLs", () => {
  const text = readFileSync(`${root}/package-lock.json`, "utf8");
  const { packages } = JSON.parse(text) as {
    packages: Record<string, { optionalDependencies?: Record<string, string> }>;
  };
  none([
    ...Object.entries(packages).flatMap(([path, { optionalDependencies = {} }]) =>
      Object.keys(optionalDependencies)
        .filter((name) => packages[`node_modules/${name}`] === undefined)
        .map((name) => `${path} wants ${name}, which npm ci would miss`),
    ),
    ...(text.includes('"resolved": "http') ? ["it holds a download address"] : []),
  ]);
});

test("no file contains leftover markers, local paths or registry URLs", () => {
  const leftOver = new RegExp(
    [
      "TO" + "DO",
      "FIX" + "ME",
      "X" + "XX\\b",
      "@ts-ig" + "nore",
      "\\.on" + "ly\\(",
      "\\bon" + "ly: true",
      "registry\\.np" + "mjs",
      "/wor" + "k/",
    ].join("|"),
  );
  none(projectFiles().flatMap((file) => places(file, leftOver)));
});
