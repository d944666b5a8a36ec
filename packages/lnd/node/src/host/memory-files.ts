import type { Files } from "./files.ts";

/**
 * Creates an in-memory file system backed by `files`, which outlives any one node process. Folders
 * are implicit.
 */
export function createMemoryFiles(files: Map<string, Uint8Array> = new Map()): Files {
  const write = (path: string, content: Uint8Array) => void files.set(path, Buffer.from(content));
  const notFoundError = (syscall: string, path: string) =>
    Object.assign(new Error(`ENOENT: no such file or directory, ${syscall} '${path}'`), {
      code: "ENOENT",
      syscall,
      path,
    });
  return {
    exists: (path) => files.has(path),
    read(path) {
      const content = files.get(path);
      if (content === undefined) throw notFoundError("open", path);
      return Buffer.from(content);
    },
    write,
    replace: write,
    remove(path) {
      if (!files.delete(path)) throw notFoundError("unlink", path);
    },
    makeFolder() {},
  };
}
