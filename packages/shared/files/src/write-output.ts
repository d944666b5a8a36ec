import { chmodSync, existsSync } from "node:fs";
import type { Clock } from "@leaderlab/clock";
import { replaceFile } from "./file-replacement.ts";
import { isStream, StreamWriter } from "./stream-writer.ts";

/**
 * Writes a command's output. A regular file is replaced completely or not at all. For a pipe or
 * device, it waits for a reader. Rejects with an Error that names the path. With `isPrivate`, only
 * its owner may read the file.
 */
export async function writeOutput(
  path: string,
  text: string,
  clock: Clock,
  { isPrivate = false } = {},
): Promise<void> {
  if (!isStream(path)) {
    // A replacement keeps the permissions of the old file.
    if (isPrivate && existsSync(path)) chmodSync(path, 0o600);
    return replaceFile(path, text, isPrivate ? 0o600 : undefined);
  }
  await new Promise<void>((resolve, reject) => {
    const writer = new StreamWriter(path, clock, (error) => {
      if (error === undefined) resolve();
      else reject(new Error(`${path} could not be written: ${error.message}`));
    });
    writer.write(text);
    writer.end();
  });
}
