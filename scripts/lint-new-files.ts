// Runs ruff, mypy, `go vet` and shellcheck on the files in Python, Go and shell that
// scripts/unlinted-files.txt does not list, or on the files that the command line names.
// `scripts/install-tools.sh linters` installs them. Exit code 0: passed; 1: a linter failed.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { listProjectPaths, root } from "../test/tidy/source-files.ts";

interface Linter {
  readonly name: string;
  readonly accepts: (file: string) => boolean;
  /** Returns the findings in a file, or an empty string. */
  readonly lint: (file: string) => string;
}

const timeoutMs = 600_000;
const pythonTools = join(root, ".cache/python-linters/bin");
const unlinted = new Set(
  readFileSync(join(root, "scripts/unlinted-files.txt"), "utf8").split("\n"),
);
const isUnlinted = (file: string) => unlinted.has(relative(root, file));
const isPython = (file: string) => file.endsWith(".py");

const linters: readonly Linter[] = [
  {
    name: "ruff",
    accepts: isPython,
    lint: (file) =>
      run(join(pythonTools, "ruff"), ["check", "--no-cache", "--target-version=py315", file]),
  },
  {
    name: "mypy",
    accepts: isPython,
    // Each file is checked alone, because two folders may have modules of the same name.
    lint: (file) =>
      run(join(pythonTools, "mypy"), [
        "--check-untyped-defs",
        "--follow-imports=silent",
        "--ignore-missing-imports",
        `--cache-dir=${join(root, ".cache/mypy")}`,
        file,
      ]),
  },
  { name: "go vet", accepts: (file) => file.endsWith(".go"), lint: vetGoFile },
  {
    name: "shellcheck",
    accepts: (file) =>
      file.endsWith(".sh") || /^#!.*\b(ba|da)?sh\b/.test(readFileSync(file, "latin1")),
    lint: (file) =>
      run(join(root, ".cache/shellcheck/bin/shellcheck"), ["--external-sources", file]),
  },
];

/** Runs a linter, and returns its output if it fails. */
function run(program: string, args: readonly string[], cwd = root): string {
  const env = { ...process.env, MYPYPATH: join(root, "clients/python") };
  const options = { cwd, env, encoding: "utf8", timeout: timeoutMs } as const;
  const { status, error, stdout, stderr } = spawnSync(program, args, options);
  if (error !== undefined)
    return `${program} did not finish: ${error.message}. Run scripts/install-tools.sh linters.`;
  return status === 0 ? "" : `${stdout}${stderr}`.trim() || `${program} exited with ${status}.`;
}

/** `go vet` checks a whole package, so this drops its findings in the package's unlinted files. */
function vetGoFile(file: string): string {
  const folder = dirname(file);
  return run("go", ["vet", isInGoModule(folder) ? "." : basename(file)], folder)
    .split("\n")
    .filter((line) => {
      const [, name] = /^(\S+\.go):\d+:\d+: /.exec(line) ?? [];
      if (name === undefined) return !/^(# |go: downloading )/.test(line);
      return !isUnlinted(resolve(folder, name));
    })
    .join("\n");
}

function isInGoModule(folder: string): boolean {
  const parent = dirname(folder);
  return existsSync(join(folder, "go.mod")) || (parent !== folder && isInGoModule(parent));
}

const named = process.argv.slice(2).map((path) => resolve(path));
// The files in test/data imitate what users write, mistakes included.
const listOwnFiles = () =>
  listProjectPaths()
    .filter((path) => !path.startsWith("test/data/"))
    .map((path) => join(root, path));
const files = (named.length > 0 ? named : listOwnFiles()).filter((file) => !isUnlinted(file));

for (const { name, accepts, lint } of linters) {
  const accepted = files.filter(accepts);
  console.log(`${name}: ${accepted.length} to check`);
  for (const file of accepted) {
    const findings = lint(file);
    if (findings === "") continue;
    console.log(`failed: ${name} ${relative(root, file)}\n${findings}`);
    process.exitCode = 1;
  }
}
