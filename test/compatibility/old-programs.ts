import assert from "node:assert/strict";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { before, describe, type TestOptions, test } from "node:test";
import type { InstalledCopy } from "../installation/installed-copy.ts";
import { root } from "../tidy/source-files.ts";

const folder = join(root, "test/compatibility");

/**
 * The programs in `programs/`, relative to this folder. Each subfolder is named after the version
 * that its programs target.
 */
export const programFiles = readdirSync(join(folder, "programs"), {
  recursive: true,
  encoding: "utf8",
})
  .filter((name) => name.endsWith(".ts"))
  .map((name) => `programs/${name}`)
  .sort();

/** Workspaces whose module in the package has a different name. */
const moduleNames: Readonly<Record<string, string>> = {
  "etcd-server": "etcd",
  "lnd-sim": "lnd",
  "leader-proxy": "proxy",
  "clock/real": "clock",
  "cli/lncli": "lncli",
  check: "contract",
  "check/lint": "contract/lint",
};

/**
 * Reads a file of this folder as a user of the package would write it. The files import from the workspaces, so that
 * the ordinary type check covers them too.
 */
export function readAsInstalled(file: string): string {
  return readFileSync(join(folder, file), "utf8")
    .replaceAll(/"[./]+apps\/public-api\/src\/index\.ts"/g, '"leaderlab"')
    .replaceAll(/"@leaderlab\/([^"]+)"/g, (_, name) => `"leaderlab/${moduleNames[name] ?? name}"`);
}

/** Compiles the old programs against the installed declarations, and runs them against the installed code. */
export function testOldPrograms(getCopy: () => InstalledCopy, options: TestOptions): void {
  describe("programs written against earlier versions", options, () => {
    let compilation: Awaited<ReturnType<InstalledCopy["run"]>>;
    before(async () => {
      const project = join(getCopy().folder, "old");
      for (const file of [
        ...programFiles,
        "gen/package-types.ts",
        "gen/later-package-types.ts",
        "type-assertions.ts",
      ]) {
        mkdirSync(dirname(join(project, file)), { recursive: true });
        writeFileSync(join(project, file), readAsInstalled(file));
      }
      const compilerOptions = {
        strict: true,
        skipLibCheck: true,
        target: "es2022",
        module: "nodenext",
        lib: ["es2023", "esnext.disposable"],
        types: ["node"],
        rewriteRelativeImportExtensions: true,
      };
      writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions }));
      compilation = await getCopy().run("tsc", "--project", project);
    });

    test("they compile", () => assert.equal(compilation.code, 0, compilation.output));

    for (const file of programFiles.filter((name) => !name.endsWith("-types.ts"))) {
      test(`${file} runs`, async () => {
        const script = join("old", file.replace(/\.ts$/, ".js"));
        const { code, output } = await getCopy().run("node", "--test-reporter=tap", script);
        assert.equal(code, 0, output);
        assert.match(output, /^# pass [1-9]/m);
      });
    }

    test("lintFile works in a script that is passed to node --input-type=module", async () => {
      const script = `
        import { lintFile } from "leaderlab/contract/lint";
        const source = { file: "probe.sh", text: "lncli state | jq -r .State | grep -qx SERVER_ACTIVE" };
        console.log(lintFile(source, { contract: "serving" }).findings.map(({ rule }) => rule));`;
      const { code, output } = await getCopy().run("node", "--input-type=module", "-e", script);
      assert.equal(code, 0, output);
      assert.match(output, /PROBE001/);
    });
  });
}
