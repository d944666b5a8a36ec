import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** The repository root. */
export const root = fileURLToPath(new URL("../..", import.meta.url));

/** Where VitePress and TypeDoc are installed. Nothing else needs them, so `npm install` doesn't. */
export const toolsFolder = join(root, ".cache", "manual");

/** Installs the tools, unless the pinned versions are there. */
export function ensureTools(): void {
  const pinned = readFileSync(join(root, "test/parts/manual/package-lock.json"));
  // npm writes this file last, so an interrupted installation lacks it.
  const isComplete = existsSync(join(toolsFolder, "node_modules", ".package-lock.json"));
  if (isComplete && pinned.equals(readFileSync(join(toolsFolder, "package-lock.json")))) return;
  console.error("leaderlab: installing VitePress and TypeDoc; this happens once ...");
  execFileSync(join(root, "scripts", "install-beside.sh"), ["manual"], { stdio: "inherit" });
}
