import { fstatSync, statSync } from "node:fs";

/** Whether two paths or descriptors refer to the same regular file, by device and inode. */
export function isSameFile(a: string | number, b: string | number): boolean {
  const [first, second] = [a, b].map(fileIdentity);
  return first !== undefined && first === second;
}

function fileIdentity(file: string | number): string | undefined {
  try {
    const stats =
      typeof file === "number"
        ? fstatSync(file, { bigint: true })
        : statSync(file, { bigint: true });
    return stats.isFile() ? `${stats.dev}:${stats.ino}` : undefined;
  } catch {
    return undefined; // The caller sees the error when it opens the file.
  }
}
