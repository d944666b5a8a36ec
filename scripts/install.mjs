// Installs the packages in package-lock.json when node_modules lacks them. Needs only Node and npm.
import "../apps/cli/bin/require-node.js";
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** The root folder of the workspace. */
export const root = fileURLToPath(new URL("..", import.meta.url));

/**
 * Installs the packages in the lock file if node_modules is missing, outdated or incomplete. With
 * "run", installs only the production dependencies, about a third of the total. With "develop",
 * also installs the development dependencies.
 */
export function ensureInstalled(mode = "develop") {
  const includeDev = mode === "develop" || hasDevDependencies();
  const lock = join(root, "package-lock.json");
  const installed = join(root, "node_modules", ".package-lock.json");
  const isCurrent = existsSync(installed) && statSync(installed).mtimeMs >= statSync(lock).mtimeMs;
  if (isCurrent && (!includeDev || hasDevDependencies())) return;
  const options = ["--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"];
  // With NODE_ENV=production, npm omits the development dependencies unless it is told otherwise.
  options.push(includeDev ? "--include=dev" : "--omit=dev");
  const what = includeDev ? "all npm dependencies, including development ones" : "npm dependencies";
  console.error(`leaderlab: installing ${what}; this happens once ...`);
  if (!isCurrent && npm(["ci", ...options]) === 0) return;
  // `npm install` adds the missing packages. Unlike `npm ci`, it also works if the registry lacks
  // an optional package for another platform.
  const result = npm(["install", "--no-save", ...options]);
  if (result === 0) return;
  console.error("leaderlab: installing the dependencies failed; see npm's messages above.");
  process.exit(result);
}

/** Returns whether any dependencies are installed. */
export function isInstalled() {
  return existsSync(join(root, "node_modules", "esbuild"));
}

/** Returns whether the development dependencies are installed. */
export function hasDevDependencies() {
  const { devDependencies } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  return Object.keys(devDependencies).every((name) => existsSync(join(root, "node_modules", name)));
}

/**
 * Runs npm with these arguments in the workspace and returns its exit code.
 * @param {string[]} args
 */
function npm(args) {
  const script = process.env["npm_execpath"];
  // pnpm, Yarn and Bun set that variable to their own program.
  const isNpm = script?.endsWith("npm-cli.js");
  const [command, leadingArgs] = script && isNpm ? [process.execPath, [script]] : ["npm", []];
  // The child npm would inherit the settings of `npm install -g` and `npm pack --dry-run`.
  const env = {
    ...process.env,
    npm_config_global: "false",
    npm_config_location: "project",
    npm_config_dry_run: "false",
  };
  // Its messages go to stderr, because stdout may be read as JSON or as the name of a tarball.
  /** @type {import("node:child_process").SpawnSyncOptions} */
  const options = { cwd: root, env, stdio: ["ignore", process.stderr, process.stderr] };
  return spawnSync(command, [...leadingArgs, ...args], options).status ?? 1;
}
