// Builds `leaderlab` as a Node single executable application (SEA) for the current platform. `npm
// run executable -- FILE` sets the output path. Default: dist/executable/leaderlab.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { root } from "./install.mjs";

/**
 * Returns whether a file is unnecessary at run time.
 * @param {string} path
 */
const isExcluded = (path) => /\.(md|map|d\.[cm]?ts|ts)$|(^|\/)(test|docs)\//.test(path);

const file = resolve(process.argv[2] ?? join(root, "dist", "executable", "leaderlab"));
const folder = mkdtempSync(join(tmpdir(), "leaderlab-executable-"));
try {
  installInto(folder);
  const content = createArchive(folder);
  writeFileSync(join(folder, "package.gz"), content);
  writeFileSync(
    join(folder, "digest"),
    createHash("sha256").update(content).digest("hex").slice(0, 16),
  );
  const config = {
    main: fileURLToPath(new URL("executable/main.cjs", import.meta.url)),
    output: file,
    disableExperimentalSEAWarning: true,
    assets: { package: join(folder, "package.gz"), digest: join(folder, "digest") },
  };
  writeFileSync(join(folder, "config.json"), JSON.stringify(config));
  mkdirSync(dirname(file), { recursive: true });
  run(process.execPath, "--build-sea", join(folder, "config.json"));
  console.log(`${file}: ${Math.round(statSync(file).size / 1e6)} MB`);
} finally {
  rmSync(folder, { recursive: true, force: true });
}

/**
 * Packs the package and installs it into a folder, as a user would.
 * @param {string} prefix
 */
function installInto(prefix) {
  run("npm", "pack", "--silent", "--ignore-scripts", `--pack-destination=${prefix}`);
  const tarball = readdirSync(prefix).find((name) => name.endsWith(".tgz"));
  if (tarball === undefined) throw new Error("npm pack wrote no tarball");
  const quiet = ["--no-audit", "--no-fund", "--loglevel=error", "--ignore-scripts"];
  run("npm", "install", "--prefix", prefix, "--omit=peer", ...quiet, join(prefix, tarball));
}

/**
 * Returns a gzipped archive of the installed files: a JSON line with their paths and sizes,
 * followed by their contents.
 * @param {string} prefix
 */
function createArchive(prefix) {
  const paths = readdirSync(join(prefix, "node_modules"), { recursive: true, encoding: "utf8" })
    .map((path) => join("node_modules", path))
    .filter((path) => !isExcluded(path) && statSync(join(prefix, path)).isFile());
  const contents = paths.map((path) => readFileSync(join(prefix, path)));
  const list = paths.map((path, index) => [path, contents[index]?.length]);
  return gzipSync(Buffer.concat([Buffer.from(`${JSON.stringify(list)}\n`), ...contents]));
}

/**
 * @param {string} program
 * @param {string[]} args
 */
function run(program, ...args) {
  const { status, error } = spawnSync(program, args, { cwd: root, stdio: "inherit" });
  if (status === 0) return;
  console.error(`leaderlab: ${program} ${args[0]} failed${error ? `: ${error.message}` : ""}`);
  process.exit(1);
}
