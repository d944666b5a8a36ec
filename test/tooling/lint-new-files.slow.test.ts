import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { runToEnd } from "../harness/child-process.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

const options = { ...needs(parts.ruff, parts.go), timeout: 600_000 };
const script = join(root, "scripts/lint-new-files.ts");

/** Lints new files in a Go module, and returns the exit code and each failure as "linter file". */
async function lint(files: Record<string, string>) {
  using folder = temporaryFolder();
  writeFileSync(join(folder.path, "go.mod"), "module example\n\ngo 1.27\n");
  const paths = Object.entries(files).map(([name, text]) => {
    writeFileSync(join(folder.path, name), text);
    return join(folder.path, name);
  });
  const { code, output } = await runToEnd([process.execPath, script, ...paths]);
  const failures = [...output.matchAll(/^failed: (.*) \S*\/(\S+)$/gm)];
  return { code, failures: failures.map(([, linter, name]) => `${linter} ${name}`) };
}

const goProgram = (verb: string) =>
  `package main\n\nimport "fmt"\n\nfunc main() { fmt.Printf("${verb}", "text") }\n`;

test("each linter fails a bad new file", options, async () => {
  const result = await lint({
    "unused.py": "import os\n",
    "mistyped.py": 'count: int = "one"\n',
    "main.go": goProgram("%d"),
    "unquoted.sh": "#!/bin/sh\nls $1\n",
    "no-extension": "#!/usr/bin/env bash\nls $1\n",
  });
  assert.deepEqual(result, {
    code: 1,
    failures: [
      "ruff unused.py",
      "mypy mistyped.py",
      "go vet main.go",
      "shellcheck unquoted.sh",
      "shellcheck no-extension",
    ],
  });
});

test("good new files pass, although they import a file with findings", options, async () => {
  const result = await lint({
    "good.py": "from leaderlab import lightning\n\nprint(lightning)\n",
    "main.go": goProgram("%s"),
    "good.sh": '#!/bin/sh\nls "$1"\n',
  });
  assert.deepEqual(result, { code: 0, failures: [] });
});

test("every file that is exempt from the linters exists", () => {
  const list = readFileSync(join(root, "scripts/unlinted-files.txt"), "utf8");
  const missing = list.match(/^[^#\n].*/gm)?.filter((path) => !existsSync(join(root, path)));
  assert.deepEqual(missing, [], "remove these from scripts/unlinted-files.txt");
});
