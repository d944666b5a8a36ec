// Compiles every workspace package, then bundles the npm package `leaderlab` into dist/. Without the
// development dependencies, or with `--no-types`, it skips the declarations.
import { existsSync } from "node:fs";
import { join, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { bundle } from "./bundle.mjs";
import { copyToPackage, copyToWorkspaces } from "./declarations.mjs";
import { emitDeclarations } from "./emit-declarations.mjs";
import { ensureInstalled, hasDevDependencies, isInstalled, root } from "./install.mjs";
import { linkSelf } from "./link-self.mjs";
import { buildSite } from "./site.mjs";
import { transpile } from "./transpile.mjs";
import { runTurboQuietly } from "./turbo.mjs";

/** Builds the workspace. Exits the process if that fails. */
export async function build({ withTypes = true } = {}) {
  if (isNpmCacheClone()) {
    if (existsSync(join(root, "dist", "command.js"))) return;
    exitOnFailure(emitDeclarations());
    copyToPackage();
  } else {
    await transpile();
    if (withTypes && hasDevDependencies()) {
      exitOnFailure(await runTurboQuietly("declarations"));
      copyToWorkspaces();
      copyToPackage();
    }
  }
  await bundle();
  await buildSite();
  linkSelf();
}

/**
 * `npm install git+https://…` clones the repository into npm's cache, and runs `prepare` there
 * twice: after installing, and again before packing. It keeps only the published files, so in such
 * a clone the build produces only those, and only once.
 */
function isNpmCacheClone() {
  const cache = process.env["npm_config_cache"];
  return cache !== undefined && root.startsWith(cache + sep);
}

/** @param {number} exitCode */
function exitOnFailure(exitCode) {
  if (exitCode === 0) return;
  console.error("leaderlab: the build did not finish; see the messages above.");
  process.exit(exitCode);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  // `npm install -g git+https://…` runs this script before it has installed any dependencies.
  if (!isInstalled()) ensureInstalled();
  await build({ withTypes: !process.argv.includes("--no-types") });
}
