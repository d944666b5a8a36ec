import { createHash, randomBytes } from "node:crypto";
import { existsSync, readdirSync, renameSync, rmSync } from "node:fs";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import type { FileLock, LockMethod } from "./lock-method.ts";
import { withSocketAddress } from "./socket-address.ts";

const pendingSuffix = ".new";

/**
 * The owner listens on a Unix socket next to the file. A dead process's socket refuses connections
 * and is removed. Every socket has a unique name, so a live one is never removed by mistake. A
 * contender publishes its socket before checking for others, so if two start at once, at least one
 * sees the other and backs off.
 */
export const socketLock: LockMethod = {
  tryLock: (path) =>
    tryLock(directoryNextTo(path)).catch((error) => {
      if (!isSocketUnsupported(error)) throw error;
      return tryLock(temporaryDirectory(path));
    }),
  isLocked: async (path) =>
    (await hasOwner(directoryNextTo(path))) || hasOwner(temporaryDirectory(path)),
};

/** The directory that holds a file's lock sockets. */
interface LockDirectory {
  readonly folder: string;
  /** The file name prefix of the lock sockets. */
  readonly prefix: string;
}

function directoryNextTo(path: string): LockDirectory {
  return { folder: dirname(path), prefix: `${basename(path)}.lock-` };
}

/**
 * Returns the fallback for file systems without Unix sockets, such as a Docker bind mount on macOS.
 */
function temporaryDirectory(path: string): LockDirectory {
  const hash = createHash("sha256").update(path).digest("hex").slice(0, 16);
  return { folder: tmpdir(), prefix: `leaderlab-${hash}.lock-` };
}

/** Whether the error means that the file system does not support Unix sockets. */
function isSocketUnsupported(error: unknown): boolean {
  const code = (error as NodeJS.ErrnoException).code ?? "";
  return ["EPERM", "ENOTSUP", "EOPNOTSUPP", "EINVAL", "ENOSYS"].includes(code);
}

async function tryLock(directory: LockDirectory): Promise<FileLock | undefined> {
  if (await hasOwner(directory)) return undefined;
  const name = `${directory.prefix}${randomBytes(4).toString("hex")}`;
  const server = await publish(directory, name);
  if (server === undefined) return undefined;
  const socket = join(directory.folder, name);
  const release = () => {
    rmSync(socket, { force: true });
    server.close();
  };
  if (!(await hasOwner(directory, name))) return { isHeld: () => existsSync(socket), release };
  release();
  return undefined;
}

/**
 * Listens under a temporary name and then renames the socket, because a socket looks stale until it
 * is listening. Returns undefined if another process removed it as stale in the meantime.
 */
async function publish({ folder }: LockDirectory, name: string) {
  const server = createServer((socket) => socket.destroy()).unref();
  const pendingPath = join(folder, `${name}${pendingSuffix}`);
  const listen = (address: string) =>
    // The error listener stays attached, so that a later accept error cannot crash the process.
    new Promise<void>((resolve, reject) => server.on("error", reject).listen(address, resolve));
  await withSocketAddress(pendingPath, listen);
  try {
    renameSync(pendingPath, join(folder, name));
    return server;
  } catch (error) {
    server.close();
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw error;
  }
}

/** Whether another process or caller holds the lock. Removes stale sockets along the way. */
async function hasOwner(directory: LockDirectory, ownName?: string): Promise<boolean> {
  const names = readdirSync(directory.folder).filter((name) => name.startsWith(directory.prefix));
  let hasLiveOwner = false;
  for (const name of names) {
    if (name === ownName) continue;
    if (!(await withSocketAddress(join(directory.folder, name), isListening))) {
      rmSync(join(directory.folder, name), { force: true });
    } else if (!name.endsWith(pendingSuffix)) hasLiveOwner = true;
  }
  return hasLiveOwner;
}

/**
 * Whether a socket accepts connections. This is true even if its process is suspended, because the
 * kernel completes the connection.
 */
function isListening(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(path);
    socket.once("connect", () => {
      socket.destroy();
      resolve(true);
    });
    socket.once("error", ({ code }: NodeJS.ErrnoException) =>
      resolve(code !== "ECONNREFUSED" && code !== "ENOENT"),
    );
  });
}
