// Runs turbo without telemetry or update checks: `node scripts/turbo.mjs TASK ... [turbo's flags]`.
import { spawnSync } from "node:child_process";
import { availableParallelism } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { root } from "./install.mjs";

/**
 * Runs `turbo run` with these arguments, and returns the result of `spawnSync`.
 * @param {string[]} args
 * @param {import("node:child_process").SpawnSyncOptions} spawnOptions
 */
export function runTurbo(args, spawnOptions = { stdio: "inherit" }) {
  const env = {
    // The TypeScript compiler is a Go program that runs for a second or two, so frequent garbage
    // collection is wasted work.
    GOGC: "400",
    TURBO_CONCURRENCY: String(Math.max(2, availableParallelism())),
    ...process.env,
    // Tasks run on the same Node as this script, and test results are cached per Node version.
    PATH: [dirname(process.execPath), process.env["PATH"]].join(delimiter),
    TURBO_NODE_VERSION: process.version,
    TURBO_TELEMETRY_DISABLED: "1",
    TURBO_NO_UPDATE_NOTIFIER: "1",
    npm_config_loglevel: "silent",
    npm_config_update_notifier: "false",
  };
  const turbo = join(root, "node_modules", "turbo", "bin", "turbo");
  return spawnSync(process.execPath, [turbo, "run", ...args], { cwd: root, env, ...spawnOptions });
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const args = process.argv.slice(2);
  if (!args.some((arg) => arg.startsWith("--output-logs"))) args.push("--output-logs=new-only");
  process.exitCode = runTurbo(args).status ?? 1;
}
