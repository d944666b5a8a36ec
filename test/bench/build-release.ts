import { execFileSync } from "node:child_process";
import { join } from "node:path";

/** Builds a commit from this repository's history in `folder`, and returns the path of its command. */
export function buildRelease(commit: string, folder: string): string {
  execFileSync("git", ["clone", "--quiet", "--no-checkout", ".", folder]);
  execFileSync("git", ["checkout", "--quiet", commit], { cwd: folder });
  execFileSync("npm", ["run", "build"], { cwd: folder });
  return join(folder, "apps/cli/bin/leaderlab.js");
}
