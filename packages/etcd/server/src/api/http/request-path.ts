import { posix } from "node:path";
import { type Exchange, send } from "./exchange.ts";

/**
 * Splits a request target into its decoded path and query. It also accepts the absolute form,
 * `http://host/path`.
 */
export function requestPath(target: string): { path: string; query: URLSearchParams } {
  const [, path = "", query = ""] =
    /^(?:https?:\/\/[^/?]*)?([^?]*)(?:\?(.*))?$/s.exec(target) ?? [];
  return { path: tryDecode(path), query: new URLSearchParams(query) };
}

function tryDecode(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}

/** Removes dot segments and repeated slashes from a path. Mirrors: net/http cleanPath. */
export function cleanPath(path: string): string {
  return posix.normalize(path.startsWith("/") ? path : `/${path}`);
}

/** Redirects the client to a path of this server. Mirrors: net/http Redirect. */
export function redirect(exchange: Exchange, path: string): void {
  const { method = "GET", url = "" } = exchange.request;
  const query = /\?.*$/s.exec(url)?.[0] ?? "";
  const location = `${encodeURI(path)}${query}`;
  const hasBody = method === "GET" || method === "HEAD";
  const escaped = location.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
  const link = `<a href="${escaped}">Temporary Redirect</a>.\n\n`;
  const contentType = hasBody ? { "Content-Type": "text/html; charset=utf-8" } : undefined;
  send(exchange, 307, { ...contentType, Location: location }, hasBody ? link : "");
}
