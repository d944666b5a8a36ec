import type { HttpBinding } from "@leaderlab/proto";

/** The compiled path template of an HTTP binding. */
export interface PathPattern {
  /** Whether a decoded path matches. */
  matches(path: string): boolean;
  /** Returns the path parameters by dotted field name, or undefined if the path does not match. */
  parameters(path: string): readonly (readonly [name: string, text: string])[] | undefined;
  /** The dotted names of the fields in the path. */
  readonly names: readonly string[];
}

/**
 * Compiles a binding's path template. `{name}` matches one segment, which may be empty. Mirrors:
 * grpc-gateway runtime.Pattern.
 */
export function pathPattern({ path }: HttpBinding): PathPattern {
  const parts = path.split(/\{([\w.]+)\}/);
  const names = parts.filter((_part, index) => index % 2 === 1);
  const source = parts.map((part, index) => (index % 2 === 1 ? "([^/]*)" : RegExp.escape(part)));
  const pattern = new RegExp(`^${source.join("")}$`);
  return {
    matches: (candidate) => pattern.test(candidate),
    parameters(candidate) {
      const match = pattern.exec(candidate);
      return match?.slice(1).map((text, index) => [names[index] ?? "", text] as const);
    },
    names,
  };
}

/**
 * Returns the decoded path of a request target, which may be in absolute form (`http://host/path`).
 */
export function parsePath(target: string): string {
  const path = target.replace(/^https?:\/\/[^/]*/, "").replace(/\?.*$/s, "");
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}

/** Returns the query string of a request target, without the question mark. */
export function parseQueryString(target: string): string {
  const queryStart = target.indexOf("?");
  return queryStart < 0 ? "" : target.slice(queryStart + 1);
}
