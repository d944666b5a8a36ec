// Builds every package of the workspace, with tsc through turbo, whose cache has unchanged ones, and from them the package
// `leaderlab`. When only the packages for running the lab are installed, it does so without types; `--no-types`
// asks for that quicker build.
import { spawnSync } from "node:child_process";
import { delimiter, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { bundle } from "./bundle.mjs";
import { copyDeclarations } from "./declarations.mjs";
import { ensureInstalled, isComplete, isInstalled, root } from "./install.mjs";
import { linkItself } from "./link-itself.mjs";
import { isNpmsCopy, isPacked, writeDeclarations } from "./npms-copy.mjs";
import { buildSite } from "./site.mjs";
import { transpile } from "./transpile.mjs";

/** Builds the workspace; ends the process with an exit code when that fails. */
export async function build({ withTypes = true } = {}) {
  if (isNpmsCopy()) {
    if (isPacked()) return;
    writeDeclarations();
    copyDeclarations();
  } else if (withTypes && isComplete()) {
    compile();
    copyDeclarations();
  } else {
    await transpile();
  }
  await bundle();
  await buildSite();
  linkItself();
}

/** Compiles every package with tsc; ends the process with an exit code when that fails. */
function compile() {
  const turbo = join(root, "node_modules", "turbo", "bin", "turbo");
  const args = [turbo, "run", "build", "--output-logs=errors-only"];
  const env = {
    ...process.env,
    // The packages' scripts run with the same Node as this one; their results are cached for it only.
    PATH: [dirname(process.execPath), process.env.PATH].join(delimiter),
    TURBO_TELEMETRY_DISABLED: "1",
    TURBO_NO_UPDATE_NOTIFIER: "1",
  };
  const result = spawnSync(process.execPath, args, { cwd: root, env, encoding: "utf8" });
  if (result.status === 0) return;
  process.stderr.write(result.stdout + result.stderr);
  console.error("leaderlab: the build failed; see the compiler's messages above.");
  process.exit(result.status ?? 1);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  // `npm install -g git+https://…` calls this before it has installed anything.
  if (!isInstalled()) ensureInstalled();
  await build({ withTypes: !process.argv.includes("--no-types") });
}
