/** A node's files. Every method throws what node:fs throws, with its `code`. */
export interface Files {
  exists(path: string): boolean;
  read(path: string): Buffer;
  /** Writes a file with these permission bits, completely or not at all; its folder must exist. */
  write(path: string, content: Uint8Array, mode: number): void;
  /** Like `write`, but atomic: concurrent readers see the old content or the new. */
  replace(path: string, content: Uint8Array, mode: number): void;
  remove(path: string): void;
  /** Creates a folder and its parents with access for the user only; an existing one is unchanged. */
  makeFolder(path: string): void;
}
