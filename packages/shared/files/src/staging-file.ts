import {
  accessSync,
  constants,
  lstatSync,
  openSync,
  readlinkSync,
  realpathSync,
  type Stats,
  statSync,
} from "node:fs";
import { dirname, join, resolve } from "node:path";

/** The file in which new content is staged. */
export interface StagingFile {
  /** Open for reading and writing, or only for writing with the `direct` strategy. */
  readonly descriptor: number;
  /**
   * How the new content replaces the old.
   * - `rename`: it is written to a temporary file in the same directory.
   * - `append`: it is written after the old content, because the file cannot be replaced.
   * - `direct`: it is written straight to a pipe, a device or an inherited descriptor.
   */
  readonly strategy: "rename" | "append" | "direct";
  /** The path of the open file. */
  readonly path: string;
  /** The destination, with symbolic links resolved. */
  readonly target: string;
  /** The destination's stats before the write, or undefined if it did not exist. */
  readonly oldStats: Stats | undefined;
  /** Whether the descriptor was inherited, and so must not be closed. */
  readonly isInherited: boolean;
}

/** Errors that mean the directory is read-only, although an existing file in it may be writable. */
const readOnlyDirectoryErrors: ReadonlySet<string | undefined> = new Set([
  "EACCES",
  "EPERM",
  "EROFS",
  "EBUSY",
]);

/** How many temporary names to try. Processes in other containers can have the same PID. */
const maxNameAttempts = 1000;

/**
 * Opens the file in which to stage new content. `mode` applies to a new file. Throws Node's error.
 */
export function openStagingFile(path: string, mode: number): StagingFile {
  const oldStats = statSync(path, { throwIfNoEntry: false });
  if (oldStats !== undefined) accessSync(path, constants.W_OK);
  const commonFields = { path, target: path, oldStats, isInherited: false };
  if (oldStats !== undefined && !oldStats.isFile()) {
    return { ...commonFields, strategy: "direct", descriptor: openSync(path, "w") };
  }
  const inheritedDescriptor = parseDescriptorPath(path);
  if (inheritedDescriptor !== undefined && oldStats !== undefined && oldStats.size > 0) {
    return {
      ...commonFields,
      strategy: "direct",
      descriptor: inheritedDescriptor,
      isInherited: true,
    };
  }
  const target = resolveLinks(path);
  if (isReplaceable(oldStats)) {
    try {
      return { ...commonFields, ...createTempFile(dirname(target), mode), target };
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (oldStats === undefined || !readOnlyDirectoryErrors.has(code)) throw error;
    }
  }
  return { ...commonFields, strategy: "append", descriptor: openSync(target, "r+"), target };
}

/** Creates a temporary file with a unique name. */
function createTempFile(folder: string, mode: number) {
  for (let number = 1; ; number++) {
    const path = join(folder, `.leaderlab-${process.pid}-${number}`);
    try {
      return { strategy: "rename", path, descriptor: openSync(path, "wx+", mode) } as const;
    } catch (error) {
      const isTaken = (error as NodeJS.ErrnoException).code === "EEXIST";
      if (!isTaken || number === maxNameAttempts) throw error;
    }
  }
}

/** Whether renaming over the file would preserve its hard links and its owner. */
function isReplaceable(oldStats: Stats | undefined): boolean {
  if (oldStats === undefined) return true;
  const user = process.getuid?.();
  return oldStats.nlink === 1 && (user === 0 || user === undefined || user === oldStats.uid);
}

/** Follows symbolic links to a file that may not exist yet. */
function resolveLinks(path: string): string {
  const isLink = lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  return isLink ? resolveLinks(resolve(realpathSync(dirname(path)), readlinkSync(path))) : path;
}

/** Returns the descriptor that a path such as `/dev/stdout` or `/dev/fd/3` refers to. */
function parseDescriptorPath(path: string): number | undefined {
  const [, stream, number] = /^\/dev\/(?:(stdout|stderr)|fd\/(\d{1,9}))$/.exec(path) ?? [];
  if (stream !== undefined) return stream === "stdout" ? 1 : 2;
  return number === undefined ? undefined : Number(number);
}
