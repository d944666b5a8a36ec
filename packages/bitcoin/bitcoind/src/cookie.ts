import { rmSync, statSync } from "node:fs";
import { dirname } from "node:path";
import type { Random } from "@leaderlab/clock";
import { makeFolder, replaceFile, tryReadText } from "@leaderlab/files";

/** A password that clients read from a file, instead of being configured with one. */
interface Cookie {
  readonly path: string;
  /** The file's content: `USER:PASSWORD`, as in Basic authentication. */
  readonly credentials: string;
}

const maxCookieBytes = 4096;

/** Chooses a cookie's password. Mirrors: Bitcoin Core GenerateAuthCookie. */
export function createCookie(path: string, random: Random): Cookie {
  return { path, credentials: `__cookie__:${Buffer.from(random.nextBytes(32)).toString("hex")}` };
}

/** Writes a cookie that only its owner can read. Throws if the file cannot be written. */
export function writeCookie(cookie: Cookie): void {
  makeFolder(dirname(cookie.path));
  // A file that a crash has left would keep its permissions.
  rmSync(cookie.path, { force: true });
  replaceFile(cookie.path, cookie.credentials, 0o600);
}

/** Deletes a cookie, unless another server has replaced it. */
export function removeCookie(cookie: Cookie): void {
  try {
    if (tryReadText(cookie.path, "utf8") === cookie.credentials) rmSync(cookie.path);
  } catch {
    // A cookie that stays is harmless, because no server accepts it any more.
  }
}

/** Returns the credentials in a cookie file's first line, or undefined if it cannot be read. */
export function readCookie(path: string): { user: string; password: string } | undefined {
  try {
    const stats = statSync(path);
    if (!stats.isFile() || stats.size > maxCookieBytes) return undefined;
  } catch {
    return undefined;
  }
  const [, user, password = ""] = /^([^:\n]*):(.*)/.exec(tryReadText(path, "utf8") ?? "") ?? [];
  return user === undefined ? undefined : { user, password };
}
