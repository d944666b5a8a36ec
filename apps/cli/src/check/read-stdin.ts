import { maxSourceBytes, tooLarge } from "@leaderlab/check-model";
import type { TerminalInput } from "../terminal/terminal-input.ts";

/**
 * Reads all of standard input. Rejects above 4 MiB, and with the signal's reason when it aborts.
 */
export async function readStdin(input: TerminalInput, signal?: AbortSignal): Promise<Buffer> {
  const parts: Buffer[] = [];
  let bytes = 0;
  for (;;) {
    const line = await input.readLine(signal);
    if (line.length === 0) return Buffer.concat(parts);
    parts.push(line);
    bytes += line.length;
    if (bytes > maxSourceBytes) throw new Error(tooLarge("standard input"));
  }
}
