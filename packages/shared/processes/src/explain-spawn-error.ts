import { closeSync, existsSync, openSync, readSync, statSync } from "node:fs";
import { delimiter, join } from "node:path";

/** Thrown when a program does not exist or cannot be executed. */
export class SpawnError extends Error {
  override readonly name = "SpawnError";
}

/** The kernel reads no more than this of a script's first line. */
const maxShebangBytes = 256;

/** Turns the error of a failed spawn into one that names its cause. `searchPath` is the program's PATH. */
export function explainSpawnError(
  program: string,
  error: NodeJS.ErrnoException,
  searchPath = "",
): Error {
  if (error.code !== "ENOENT" && error.code !== "EACCES")
    return new SpawnError(`${program} could not be started: ${error.message}`);
  const candidates = program.includes("/")
    ? [program]
    : searchPath.split(delimiter).map((folder) => join(folder, program));
  const path = candidates.find((candidate) => existsSync(candidate));
  if (error.code === "EACCES") {
    return new SpawnError(
      path !== undefined && statSync(path).isDirectory()
        ? `${program} is a folder. Give the path of the program in it.`
        : `${program} is not executable. If it is a script, run chmod +x on it.`,
    );
  }
  if (path === undefined)
    return new SpawnError(`there is no program ${program}: give its path, such as ./worker.`);
  // The program exists, so what the kernel did not find is its interpreter.
  const [, interpreter, carriageReturn] = /^#![ \t]*(\S+)(\r)?/.exec(readStart(path)) ?? [];
  if (interpreter === undefined) {
    return new SpawnError(
      `${program} needs a dynamic loader that this system does not have. Build it for this system.`,
    );
  }
  return new SpawnError(
    carriageReturn === undefined
      ? `${program} needs the interpreter ${interpreter}, which does not exist. Install it, or correct the #! line.`
      : `${program} has CRLF line endings, so the interpreter in its #! line is not found. Save it with LF line endings.`,
  );
}

function readStart(path: string): string {
  const buffer = Buffer.alloc(maxShebangBytes);
  try {
    const file = openSync(path, "r");
    try {
      return buffer.toString("utf8", 0, readSync(file, buffer));
    } finally {
      closeSync(file);
    }
  } catch {
    return "";
  }
}
