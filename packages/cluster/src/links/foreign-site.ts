import type { IncomingHttpHeaders } from "node:http";

const loopbackNames = new Set(["localhost", "127.0.0.1", "[::1]"]);

/**
 * Whether an HTTP request comes from a web page of another site, which must not control the lab on its visitor's
 * machine. Such a request has that site's Origin, or as Host a name of that site that resolves to this machine. When
 * the server listens on another address, callers from elsewhere are wanted, and the Host is not checked.
 */
export function isFromForeignSite(
  { host, origin }: Pick<IncomingHttpHeaders, "host" | "origin">,
  listensOn = "127.0.0.1",
): boolean {
  if (origin !== undefined && origin !== `http://${host}`) return true;
  // Every browser sends a Host; health checks over HTTP/1.0 often do not.
  if (host === undefined || !(listensOn === "::1" || loopbackNames.has(listensOn))) return false;
  return !loopbackNames.has(host.replace(/:\d*$/, "").toLowerCase());
}
