import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { mapSpellings } from "../../apps/cli/src/command-line/command-line.ts";
import { findCommand } from "../../apps/cli/src/command-table.ts";
import { runAt } from "../../apps/cli/src/testing/fake-terminal.ts";
import { describeApi } from "../../packages/lab/src/api/openapi/describe-api.ts";
import { programFiles, readAsInstalled } from "./old-programs.ts";
import { listedVersions, olderVersions, readSurface } from "./older-versions.ts";

for (const version of listedVersions) {
  const { exports, flags, routes = [] } = readSurface(version);

  describe(`every value that ${version} exported can still be imported`, () => {
    for (const [module, names] of Object.entries(exports)) {
      // Test helpers were never built, so no program outside this repository could import them.
      if (module.endsWith("/testing")) continue;
      test(module, async () => {
        const exported = (await import(module)) as object;
        const missing = names.filter((name) => !(name in exported));
        assert.deepEqual(missing, []);
      });
    }
  });

  describe(`every command of ${version} still has its flags`, () => {
    for (const [command, names] of Object.entries(flags)) {
      test(command, async () => {
        const { ending, seen } = await runAt([command, "--help"]);
        // `--peers` must not count for `--peer`. The baselines cut names off at an underscore.
        const isListed = (flag: string) => new RegExp(`${flag}(?![a-z-])`).test(seen);
        // The help leaves out old spellings, which the parser still knows.
        const spellings = mapSpellings((await findCommand(command)?.load())?.line?.flags ?? {});
        const missing = names.filter((flag) => !isListed(flag) && !spellings.has(flag.slice(2)));
        assert.deepEqual({ missing, ending }, { missing: [], ending: { code: 0 } });
      });
    }
  });

  test(`the playground's API still has the routes of ${version}`, () => {
    const now = Object.entries(describeApi().paths).flatMap(([path, methods]) =>
      Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`),
    );
    assert.deepEqual(
      routes.filter((route) => !now.includes(route)),
      [],
    );
  });
}

test("the old programs call every function and class of the package's modules", async () => {
  const programs = programFiles
    .map(readAsInstalled)
    .join("\n")
    .replaceAll(/^import [^;]*;/gm, "");
  const unused: string[] = [];
  for (const version of olderVersions) {
    for (const [module, names] of Object.entries(readSurface(version).exports)) {
      if (!module.startsWith("leaderlab/")) continue;
      const exported = (await import(module)) as Readonly<Record<string, unknown>>;
      const functions = names.filter((name) => typeof exported[name] === "function");
      unused.push(...functions.filter((name) => !new RegExp(`\\b${name}\\b`).test(programs)));
    }
  }
  assert.deepEqual(unused, []);
});
