import { createHash, randomBytes } from "node:crypto";
import { existsSync, mkdtempSync, readdirSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import type { Clock } from "@leaderlab/clock";
import { requireUnixSockets } from "./unix-sockets.ts";

/** The interval between attempts to take a held lock, as in bbolt. */
const retryMs = 50;
/** The maximum length of a Unix socket path on the most restrictive platform. */
const maxPathBytes = 103;
const pendingSuffix = ".new";

/** Options for `lockForOwner`. */
export interface LockOptions {
  readonly clock: Pick<Clock, "now" | "sleep">;
  /** How long to wait for the lock. 0 waits forever. */
  readonly timeoutMs: number;
  readonly signal?: AbortSignal;
}

/** An exclusive lock on a file. */
export interface FileLock {
  /**
   * Returns false if the lock's socket has been deleted, in which case another process may hold the
   * lock.
   */
  isHeld(): boolean;
  release(): void;
}

/**
 * Takes an exclusive, machine-wide lock on a file. `path` must be its real path, in an existing
 * directory. Resolves to undefined if the lock stays held, by this or another process, until the
 * timeout. The lock is released when its process exits for any reason. Rejects on Windows.
 *
 * Node has no flock, so the owner listens on a Unix socket next to the file. A dead process's
 * socket refuses connections and is removed. Every socket has a unique name, so a live one is never
 * removed by mistake. A contender publishes its socket before checking for others, so if two start
 * at once, at least one sees the other and backs off.
 */
export async function lockForOwner(
  path: string,
  options: LockOptions,
): Promise<FileLock | undefined> {
  requireUnixSockets("locking a file");
  const { clock, timeoutMs, signal } = options;
  const startMs = clock.now();
  let directory = directoryNextTo(path);
  try {
    for (;;) {
      signal?.throwIfAborted();
      const lock = await tryLock(directory).catch((error) => {
        if (!isSocketUnsupported(error) || directory.isTemporary) throw error;
        directory.cleanUp();
        directory = temporaryDirectory(path);
        return tryLock(directory);
      });
      if (lock !== undefined) return lock;
      if (timeoutMs !== 0 && clock.now() - startMs > timeoutMs - retryMs) return undefined;
      // Add jitter, so that two contenders do not keep backing off in lockstep.
      await clock.sleep(retryMs / 2 + (randomBytes(1)[0] ?? 0) * (retryMs / 256), signal);
    }
  } finally {
    directory.cleanUp();
  }
}

/** Returns whether any process holds the lock of `lockForOwner`, without contending for it. */
export async function isLocked(path: string): Promise<boolean> {
  const directory = directoryNextTo(path);
  try {
    return (await hasOwner(directory)) || (await hasOwner(temporaryDirectory(path)));
  } finally {
    directory.cleanUp();
  }
}

/** The directory that holds a file's lock sockets. */
interface LockDirectory {
  readonly folder: string;
  /** A path to the same directory that is short enough for a socket address. */
  readonly shortFolder: string;
  /** The file name prefix of the lock sockets. */
  readonly prefix: string;
  /** Whether this is the system's temporary directory. */
  readonly isTemporary: boolean;
  /** Removes the symbolic link behind `shortFolder`, if one was created. */
  cleanUp(): void;
}

function directoryNextTo(path: string): LockDirectory {
  const [folder, prefix] = [dirname(path), `${basename(path)}.lock-`];
  const nameBytes = Buffer.byteLength(join(folder, `${prefix}12345678${pendingSuffix}`));
  const directory = { folder, prefix, isTemporary: false };
  if (nameBytes <= maxPathBytes) return { ...directory, shortFolder: folder, cleanUp: () => {} };
  const temporary = mkdtempSync(join(tmpdir(), "leaderlab-"));
  const shortFolder = join(temporary, "db");
  symlinkSync(folder, shortFolder);
  const cleanUp = () => rmSync(temporary, { recursive: true, force: true });
  return { ...directory, shortFolder, cleanUp };
}

/**
 * Returns the fallback for file systems without Unix sockets, such as a Docker bind mount on macOS.
 */
function temporaryDirectory(path: string): LockDirectory {
  const hash = createHash("sha256").update(path).digest("hex").slice(0, 16);
  const folder = tmpdir();
  const prefix = `leaderlab-${hash}.lock-`;
  return { folder, shortFolder: folder, prefix, isTemporary: true, cleanUp: () => {} };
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
async function publish({ folder, shortFolder }: LockDirectory, name: string) {
  const server = createServer((socket) => socket.destroy()).unref();
  await new Promise<void>((resolve, reject) => {
    // This listener stays attached, so that a later accept error cannot crash the process.
    server.on("error", reject);
    server.listen(join(shortFolder, `${name}${pendingSuffix}`), resolve);
  });
  try {
    renameSync(join(folder, `${name}${pendingSuffix}`), join(folder, name));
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
    if (!(await isListening(join(directory.shortFolder, name)))) {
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
