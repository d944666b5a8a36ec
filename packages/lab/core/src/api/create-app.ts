import express from "express";
import type { ApiServerOptions } from "./api-server-options.ts";
import { handleError } from "./http/handle-error.ts";
import { PendingChanges } from "./http/pending-changes.ts";
import { rejectCrossSite } from "./http/reject-cross-site.ts";
import { rejectRebinding } from "./http/reject-rebinding.ts";
import { requireLabId } from "./http/require-lab-id.ts";
import { saveBeforeReply } from "./http/save-before-reply.ts";
import { securityHeaders } from "./http/security-headers.ts";
import { rejectUnknownRoute } from "./http/unknown-route.ts";
import { describeApi } from "./openapi/describe-api.ts";
import { createApi } from "./routes/api.ts";
import { servePage } from "./serve-page.ts";

/** Creates the Express app of a cluster's API and page. `close` ends its event streams. */
export function createApp(options: ApiServerOptions, renderMetrics: () => string) {
  const { cluster, clock, host = "127.0.0.1", hasPage = true } = options;
  const app = express();
  app.disable("x-powered-by");
  // `url` ends with a slash, and scripts append `/api/…` to it.
  app.use((request, _response, next) => {
    request.url = request.url.replace(/^\/+/, "/");
    next();
  });
  app.use(securityHeaders, rejectCrossSite(host));
  // A plain API on an external address answers to any name, except where it returns credentials.
  app.use(options.connection ? "/" : ["/api/connections", "/api/calls"], rejectRebinding);
  app.use(requireLabId(options.lab?.deps.id, options.connection?.dir));
  const { lightning } = cluster;
  const changes = new PendingChanges();
  if (lightning.save !== undefined)
    app.use(
      changes.track,
      saveBeforeReply(() => lightning.save?.()),
    );
  const api = createApi({ ...options, describeApi, renderMetrics });
  app.use(api.router);
  if (hasPage) {
    app.use("/learn", servePage("../api/", "simulation"));
    app.use(servePage("api/", options.connection?.dir === undefined ? "live" : "develop"));
  }
  app.use(rejectUnknownRoute, handleError);
  const close = async () => {
    await lightning.save?.()?.catch(() => changes.drain(clock));
    api.close();
  };
  return { app, close };
}
