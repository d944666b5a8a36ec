import { readdirSync, readFileSync, readlinkSync } from "node:fs";

/**
 * Whether the OS can identify the process that owns a local connection. Only Linux is supported.
 */
export const namesSocketOwners = process.platform === "linux";

/**
 * Returns the PID among `pids` that owns the loopback connection from this port, or undefined if
 * the connection has closed.
 */
export function socketOwner(port: number, pids: readonly number[]): number | undefined {
  const inode = inodeOf(port);
  if (inode === undefined) return undefined;
  return pids.find((pid) => hasOpen(pid, `socket:[${inode}]`));
}

function inodeOf(port: number): string | undefined {
  const address = `0100007F:${port.toString(16).toUpperCase().padStart(4, "0")}`;
  for (const line of readFileSync("/proc/net/tcp", "utf8").split("\n")) {
    const fields = line.trim().split(/\s+/);
    if (fields[1] === address && fields[9] !== "0") return fields[9];
  }
  return undefined;
}

function hasOpen(pid: number, target: string): boolean {
  const folder = `/proc/${pid}/fd`;
  try {
    return readdirSync(folder).some((name) => linkOf(`${folder}/${name}`) === target);
  } catch {
    return false; // The process has exited.
  }
}

function linkOf(path: string): string | undefined {
  try {
    return readlinkSync(path);
  } catch {
    return undefined; // The descriptor was closed in the meantime.
  }
}
