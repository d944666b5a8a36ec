/** A node's file system. Methods throw node:fs errors, including `code`. */
export interface Files {
  exists(path: string): boolean;
  read(path: string): Buffer;
  /** Writes a whole file with the given permission bits. Its folder must exist. */
  write(path: string, content: Uint8Array, mode: number): void;
  /** Like `write`, but atomic: concurrent readers see either the old or the new content. */
  replace(path: string, content: Uint8Array, mode: number): void;
  remove(path: string): void;
  /** Creates a folder and its parents with mode 0700. An existing folder is left unchanged. */
  makeFolder(path: string): void;
}
