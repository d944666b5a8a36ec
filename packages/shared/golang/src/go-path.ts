/** Slash-separated path functions. Mirrors: Go path/filepath on Unix. */

/** Normalizes a path by removing `.`, `..` and repeated slashes where possible. */
export function goCleanPath(path: string): string {
  const isRooted = path.startsWith("/");
  const segments: string[] = [];
  for (const part of path.split("/")) {
    if (part === "" || part === ".") continue;
    if (part !== "..") segments.push(part);
    else if (segments.length > 0 && segments.at(-1) !== "..") segments.pop();
    else if (!isRooted) segments.push(part);
  }
  const clean = segments.join("/");
  if (isRooted) return `/${clean}`;
  return clean === "" ? "." : clean;
}

/** Joins and normalizes the non-empty parts. Returns an empty string if there are none. */
export function goJoinPath(...parts: readonly string[]): string {
  const path = parts.filter((part) => part !== "").join("/");
  return path === "" ? "" : goCleanPath(path);
}

/** Returns the directory part of a path. */
export function goDirOfPath(path: string): string {
  const lastBackslash = /^[a-z]:\\/i.test(path) ? path.lastIndexOf("\\") : -1;
  return goCleanPath(path.slice(0, Math.max(path.lastIndexOf("/"), lastBackslash) + 1));
}
