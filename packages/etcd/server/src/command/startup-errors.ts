import { existsSync } from "node:fs";
import { isIP } from "node:net";
import { dirname } from "node:path";
import { GoValueError, goListenError } from "@leaderlab/golang";
import { configTexts } from "../common/config-texts.ts";
import { FlagError } from "../common/flag-error.ts";
import type { Log } from "../common/log.ts";
import { StateFileError } from "../storage/backend/state-file-error.ts";

/** Runs `work`, and converts a GoValueError into a startup FlagError. */
export function withStartupErrors<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof GoValueError)) throw error;
    throw new FlagError(error.message, "start");
  }
}

/**
 * Converts a failure to bind into a FlagError with Go's message. Other errors are returned
 * unchanged.
 */
export function toListenError(thrown: unknown): Error {
  const error = thrown as NodeJS.ErrnoException & { address?: string; port?: number };
  const { code, syscall, address = "", port = 0 } = error;
  if (code === undefined || (syscall !== "listen" && syscall !== "bind")) return error;
  const isPath = isIP(address) === 0;
  const host = isIP(address) === 6 ? `[${address}]` : address;
  const target = isPath ? `unix ${address}` : `tcp ${host}:${port}`;
  // Node reports EACCES when the socket's directory does not exist.
  const isMissing = isPath && code === "EACCES" && !existsSync(dirname(address));
  return new FlagError(
    goListenError(target, isMissing ? Object.assign(new Error(), { code: "ENOENT" }) : error),
    "start",
  );
}

/** Like `toListenError`, but it also logs and converts a failure to load the saved state. */
export function toStartupError(error: unknown, log: Log): Error {
  if (!(error instanceof StateFileError)) return toListenError(error);
  log("fatal", configTexts.stateLoadFailed, { error: error.message });
  return new FlagError(error.message, "logged");
}
