import type { Clock } from "@leaderlab/clock";
import { replaceFile } from "./file-replacement.ts";
import { isStream, StreamWriter } from "./stream-writer.ts";

/**
 * Writes a command's output. A regular file is replaced completely or not at all. For a pipe or
 * device, it waits for a reader. Rejects with an Error that names the path.
 */
export async function writeOutput(path: string, text: string, clock: Clock): Promise<void> {
  if (!isStream(path)) return replaceFile(path, text);
  await new Promise<void>((resolve, reject) => {
    const writer = new StreamWriter(path, clock, (error) => {
      if (error === undefined) resolve();
      else reject(new Error(`${path} could not be written: ${error.message}`));
    });
    writer.write(text);
    writer.end();
  });
}
