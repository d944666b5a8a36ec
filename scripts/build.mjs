// Builds the npm package `leaderlab` into dist/. Without the development dependencies, it skips the
// declarations. A step that is up to date is skipped.
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { runIfChanged } from "./build-stamp.mjs";
import { bundle } from "./bundle.mjs";
import { copyToPackage } from "./declarations.mjs";
import { emitDeclarations } from "./emit-declarations.mjs";
import { ensureInstalled, hasDevDependencies, isInstalled, root } from "./install.mjs";
import { linkSelf } from "./link-self.mjs";
import { buildSite } from "./site.mjs";

const dist = join(root, "dist");
const sources = ["packages", "apps", "scripts", "package.json", "package-lock.json"]
  .concat("node_modules/.package-lock.json")
  .concat(readdirSync(root).filter((name) => name.startsWith("tsconfig")))
  .map((name) => join(root, name));

// esbuild and the compiler are Go programs that run for seconds, so frequent garbage collection is
// wasted work.
process.env["GOGC"] ??= "400";

/** Builds everything. Exits the process if that fails. */
export async function build() {
  if (hasDevDependencies()) await buildTypes();
  await buildLab();
}

function buildTypes() {
  return runStep("types", "writing the type declarations", {
    inputs: sources,
    listOutputs: () => [join(dist, "types")],
    async run() {
      if (emitDeclarations() !== 0) throw new Error("the compiler has failed");
      copyToPackage();
    },
  });
}

/** Builds only what a lab needs: the bundle and the web UI. Exits the process if that fails. */
export async function buildLab() {
  await runStep("lab", "building the command and the web UI", {
    // The site includes some of the guides.
    inputs: [...sources, join(root, "docs")],
    listOutputs: () => listEntries(dist).filter((path) => !/[\\/](types|executable)$/.test(path)),
    async run() {
      await bundle();
      // The command's compile cache has an entry for each chunk of every earlier build.
      rmSync(join(root, "node_modules", ".cache", "leaderlab"), { recursive: true, force: true });
      await buildSite();
    },
  });
  linkSelf();
}

/**
 * @param {string} name
 * @param {string} activity
 * @param {Omit<import("./build-stamp.mjs").BuildStep, "stampFile">} step
 */
function runStep(name, activity, step) {
  return runIfChanged({
    ...step,
    stampFile: join(root, ".cache", "build", name),
    async run() {
      console.error(`leaderlab: ${activity} ...`);
      await step.run().catch((error) => {
        // esbuild has already printed its errors.
        const cause = "errors" in error ? "see the messages above" : error.message;
        console.error(`leaderlab: the build did not finish: ${cause}`);
        process.exit(1);
      });
    },
  });
}

/** @param {string} folder */
function listEntries(folder) {
  return existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [];
}

if (import.meta.main) {
  // `npm install -g git+https://…` runs this script before it has installed any dependencies.
  if (!isInstalled()) ensureInstalled();
  await build();
}
