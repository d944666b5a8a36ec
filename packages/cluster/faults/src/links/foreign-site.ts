import type { IncomingHttpHeaders } from "node:http";

const loopbackNames = new Set(["localhost", "127.0.0.1", "[::1]"]);

/**
 * Returns true if an HTTP request comes from another site's web page, which must not be able to
 * control the lab. This is detected by a foreign Origin (CSRF) or a non-loopback Host (DNS
 * rebinding). The Host is not checked when the server listens on a non-loopback address, since
 * remote callers are then expected.
 */
export function isFromForeignSite(
  { host, origin }: Pick<IncomingHttpHeaders, "host" | "origin">,
  listenHost = "127.0.0.1",
): boolean {
  if (origin !== undefined && origin !== `http://${host}`) return true;
  // Allow requests without a Host header. Browsers always send it, but HTTP/1.0 health checks often
  // omit it.
  if (host === undefined || !(listenHost === "::1" || loopbackNames.has(listenHost))) return false;
  return !loopbackNames.has(host.replace(/:\d*$/, "").toLowerCase());
}
