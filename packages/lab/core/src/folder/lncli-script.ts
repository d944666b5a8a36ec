import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { makeFolder, replaceFile, tryReadText } from "@leaderlab/files";
import { quoteForShell } from "@leaderlab/text";
import { generatedHeader } from "./env-file.ts";
import { hasSignature, isPresent } from "./inspect-file.ts";

const header = `#!/bin/sh\n${generatedHeader}`;

/**
 * Writes `bin/lncli` in `folder`, for scripts that look for lncli on the PATH. `labFlag` is the
 * `--dir` or `--api` that names the lab. A `bin` that the lab did not create is left alone, because
 * it may already be on the PATH, ahead of a real lncli.
 */
export function writeLncliScript(folder: string, labFlag: string): void {
  const bin = join(folder, "bin");
  const [gitignore, path] = [join(bin, ".gitignore"), join(bin, "lncli")];
  if (!isPresent(bin)) {
    makeFolder(bin);
    replaceFile(gitignore, `${generatedHeader}\n/.gitignore\n/lncli\n`);
  }
  if (!tryReadText(gitignore, "utf8")?.startsWith(generatedHeader)) return;
  if (isPresent(path) && !hasSignature(path, header)) return;
  const command = [...getLeaderlabCommand(), "lncli", labFlag].map(quoteForShell).join(" ");
  const text = `${header} Each start of the lab replaces this file.\nexec ${command} "$@"\n`;
  if (tryReadText(path, "utf8") !== text) replaceFile(path, text, 0o755);
}

/** Returns the command that runs this installation, whatever the PATH and the working directory. */
function getLeaderlabCommand(): readonly string[] {
  if (process.getBuiltinModule("node:sea").isSea()) return [process.execPath];
  const script = new URL("../../../../../apps/cli/bin/leaderlab.js", import.meta.url);
  return [process.execPath, fileURLToPath(script)];
}
