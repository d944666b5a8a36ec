import { existsSync } from "node:fs";
import { isIP } from "node:net";
import { dirname } from "node:path";
import { GoValueError, goListenError } from "@leaderlab/golang";
import { FlagError } from "../common/flag-error.ts";

/** Runs a check of values; what it refuses ends the start with etcd's log line. */
export function refusing<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof GoValueError)) throw error;
    throw new FlagError(error.message, "start");
  }
}

/** An address that is not available, in Go's words; any other error stays as it is. */
export function listenRefusal(thrown: unknown): Error {
  const error = thrown as NodeJS.ErrnoException & { address?: string; port?: number };
  const { code, syscall, address = "", port = 0 } = error;
  if (code === undefined || (syscall !== "listen" && syscall !== "bind")) return error;
  const isPath = isIP(address) === 0;
  const host = isIP(address) === 6 ? `[${address}]` : address;
  const place = isPath ? `unix ${address}` : `tcp ${host}:${port}`;
  // For a missing folder Node reports a denied permission.
  const isMissing = isPath && code === "EACCES" && !existsSync(dirname(address));
  return new FlagError(
    goListenError(place, isMissing ? Object.assign(new Error(), { code: "ENOENT" }) : error),
    "start",
  );
}
