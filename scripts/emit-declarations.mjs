// Writes the declarations of every workspace package to .cache/declarations, in one run of the
// compiler and without type checking.
import { spawnSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { root } from "./install.mjs";

/** The declaration of `packages/shared/clock/src/index.ts` is at the same path in this folder. */
export const declarationsFolder = join(root, ".cache", "declarations");

/** Runs the compiler, and returns its exit code. */
export function emitDeclarations() {
  rmSync(declarationsFolder, { recursive: true, force: true });
  const compiler = join(root, "node_modules", "typescript", "bin", "tsc");
  const args = [compiler, "--checkers", "1", "-p", "tsconfig.declarations.json"];
  return spawnSync(process.execPath, args, { cwd: root, stdio: "inherit" }).status ?? 1;
}
