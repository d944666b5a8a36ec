import { isIP } from "node:net";
import { hostname } from "node:os";
import type { RequestHandler } from "express";

/** Matches names that public DNS cannot serve: a single label, or a name in a reserved domain. */
const localName = /^[^.]+$|\.(localhost|local|internal|home\.arpa)$/;

/**
 * Rejects requests that address the server by a public DNS name. Any web site can point its own
 * name at this machine (DNS rebinding), and its pages could then read the responses.
 */
export const rejectRebinding: RequestHandler = (request, response, next) => {
  const name = (request.headers.host ?? "localhost").replace(/\.?(:\d*)?$/, "").toLowerCase();
  const isAddress = isIP(name.replace(/^\[(.*)\]$/, "$1")) !== 0;
  if (isAddress || localName.test(name) || name === hostname().toLowerCase()) return next();
  response.status(403).json({
    error: "the lab does not answer to this host name; use its IP address or this machine's name",
  });
};
