// `npm install git+https://…` clones the repository into npm's cache, installs everything there, runs `prepare` once for
// that and once more for packing, and keeps only the package's files. So it gets these alone, and once.
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, renameSync, rmSync } from "node:fs";
import { join, sep } from "node:path";
import { root } from "./install.mjs";

/** Whether this is such a clone. */
export function isNpmsCopy() {
  const { npm_config_cache: cache } = process.env;
  return cache !== undefined && root.startsWith(cache + sep);
}

/** Whether the package was built before. */
export function isPacked() {
  return existsSync(join(root, "dist", "command.js"));
}

/**
 * Writes the declarations of all packages with one compiler instead of one for each, and without checking types: that is
 * what tests do. Ends the process with an exit code when it fails.
 */
export function writeDeclarations() {
  const out = mkdtempSync(join(root, "node_modules", ".declarations-"));
  const compiler = join(root, "node_modules", "typescript", "bin", "tsc");
  const args = [compiler, "-p", join(root, "tsconfig.declarations.json"), "--outDir", out];
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: "inherit" });
  if (status !== 0) process.exit(status ?? 1);
  for (const place of ["packages", "apps", "compat"]) {
    for (const name of readdirSync(join(out, place))) {
      renameSync(join(out, place, name, "src"), join(root, place, name, "dist"));
    }
  }
  rmSync(out, { recursive: true });
}
