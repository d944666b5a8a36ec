// `npm install git+https://…` clones the repository into npm's cache, and runs `prepare` there
// twice: after installing, and again before packing. It keeps only the published files, so in such
// a clone the build produces only those, and only once.
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, renameSync, rmSync } from "node:fs";
import { join, sep } from "node:path";
import { root } from "./install.mjs";

/** Returns whether the workspace is a clone in npm's cache. */
export function isNpmCacheClone() {
  const { npm_config_cache: cache } = process.env;
  return cache !== undefined && root.startsWith(cache + sep);
}

/** Returns whether the bundle has already been built. */
export function isBundled() {
  return existsSync(join(root, "dist", "command.js"));
}

/**
 * Writes the declarations of all packages with a single compiler run, without type checking. Exits
 * the process if that fails.
 */
export function writeDeclarations() {
  const out = mkdtempSync(join(root, "node_modules", ".declarations-"));
  const compiler = join(root, "node_modules", "typescript", "bin", "tsc");
  const args = [compiler, "-p", join(root, "tsconfig.declarations.json"), "--outDir", out];
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
  for (const parent of ["packages", "apps", "compat"]) {
    for (const name of readdirSync(join(out, parent))) {
      renameSync(join(out, parent, name, "src"), join(root, parent, name, "dist"));
    }
  }
  rmSync(out, { recursive: true });
}
