import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";

/** The maximum length of a Unix socket's address on macOS. Linux allows 107 bytes. */
const maxAddressBytes = 103;

const fits = (path: string) => Buffer.byteLength(path) <= maxAddressBytes;

/**
 * Calls `use` with an address for the Unix socket at `path`. Node would silently truncate a long
 * path, so that one is reached through a symbolic link, which lasts until `use` settles. Closing a
 * server that listened through the link does not remove its socket. Rejects with the code
 * ENAMETOOLONG if the socket's file name alone is too long.
 */
export async function withSocketAddress<T>(
  path: string,
  use: (address: string) => Promise<T>,
): Promise<T> {
  if (fits(path)) return use(path);
  const name = basename(path);
  // Bazel and Nix set a TMPDIR that is too long itself.
  const parent = [tmpdir(), "/tmp"].find((each) => fits(join(each, "leaderlab-123456/d", name)));
  if (parent === undefined) {
    const message = `${path} has too long a name for a Unix socket. Choose a shorter file name.`;
    throw Object.assign(new Error(message), { code: "ENAMETOOLONG", syscall: "bind", path });
  }
  const folder = mkdtempSync(join(parent, "leaderlab-"));
  try {
    symlinkSync(resolve(dirname(path)), join(folder, "d"));
    return await use(join(folder, "d", name));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
