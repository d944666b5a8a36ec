import { goFileError, goReadError } from "@leaderlab/golang";
import { cleanAndExpandPath } from "@leaderlab/lnd-node/clean-path";
import type { LncliTerminal } from "./lncli-terminal.ts";
import { LncliError } from "./lncli-texts.ts";

/** Expands `~` and environment variables in a path, as lncli does. */
export function expandPath(
  path: string,
  { env, machine }: Pick<LncliTerminal, "env" | "machine">,
): string {
  return cleanAndExpandPath(path, machine.environment(env));
}

/** Reads a file. On failure, throws an LncliError with the message from `formatError`. */
export function readBytes(
  path: string,
  { machine }: Pick<LncliTerminal, "machine">,
  formatError: (reason: string) => string,
): Buffer {
  try {
    return machine.files.read(path);
  } catch (error) {
    throw new LncliError(formatError(goReadError(path, error)));
  }
}

/**
 * Writes a world-readable file. On failure, throws an LncliError with the message from
 * `formatError`.
 */
export function writeBytes(
  path: string,
  bytes: Buffer,
  { machine }: Pick<LncliTerminal, "machine">,
  formatError = (reason: string) => reason,
): void {
  try {
    machine.files.write(path, bytes, 0o644);
  } catch (error) {
    throw new LncliError(formatError(goFileError("open", path, error)));
  }
}
