import { isFromForeignSite } from "@leaderlab/cluster-faults/links";
import type { RequestHandler } from "express";

/** Rejects cross-site browser requests. `host` is the address that the server listens on. */
export function rejectCrossSite(host: string): RequestHandler {
  return (request, response, next) => {
    if (isFromForeignSite(request.headers, host))
      response.status(403).json({ error: "this page refuses requests from other sites" });
    else next();
  };
}
