import type { Clock } from "@leaderlab/clock";
import type { Cluster } from "@leaderlab/cluster-core";
import type { ChannelNetwork } from "@leaderlab/lnd-sim";
import express from "express";
import { watchExternalPostgres } from "../nodes/watch-postgres.ts";
import type { RunningLab } from "../running/running-lab.ts";
import { handleError } from "./http/handle-error.ts";
import { PendingChanges } from "./http/pending-changes.ts";
import { rejectCrossSite } from "./http/reject-cross-site.ts";
import { rejectRebinding } from "./http/reject-rebinding.ts";
import { requireLabId } from "./http/require-lab-id.ts";
import { saveBeforeReply } from "./http/save-before-reply.ts";
import { securityHeaders } from "./http/security-headers.ts";
import { serveApp } from "./http/serve-app.ts";
import { rejectUnknownRoute } from "./http/unknown-route.ts";
import { describeApi } from "./openapi/describe-api.ts";
import { createApi } from "./routes/api.ts";
import type { ConnectionOptions } from "./routes/describe-connections.ts";
import { servePage } from "./serve-page.ts";

/** Options for `startApiServer`. */
export interface ApiServerOptions {
  readonly cluster: Cluster;
  readonly clock: Clock;
  /** The cluster's chain and channels, if it has any. */
  readonly network?: ChannelNetwork | undefined;
  /**
   * Tells the page how apps reach the nodes. If it is set, no route answers to a public DNS name.
   * Default: on loopback, until the lab stops.
   */
  readonly connection?: ConnectionOptions | undefined;
  /** Adds and removes peers, and stops the lab. Without it, those routes return 409. */
  readonly lab?: RunningLab | undefined;
  /** The address to listen on. Default: 127.0.0.1. */
  readonly host?: string;
  /** The port to listen on, or 0 for a free one. */
  readonly port: number;
  /** Whether to serve the web page as well as the API. Default: true. */
  readonly hasPage?: boolean;
}

/** A running server for a cluster's API and web page. */
export interface ApiServer extends AsyncDisposable {
  /** The server's URL, such as `http://127.0.0.1:5170/`. */
  readonly url: string;
  stop(): Promise<void>;
}

/**
 * Serves a cluster's API and web page. Rejects with Node's error (such as EADDRINUSE) if it cannot
 * listen.
 *
 * @example
 * await using api = await startApiServer({ cluster, clock, port: 0 });
 */
export async function startApiServer(options: ApiServerOptions): Promise<ApiServer> {
  const { cluster, clock, host = "127.0.0.1", port, hasPage = true } = options;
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
  const api = createApi({ ...options, describeApi });
  app.use(api.router);
  if (hasPage) {
    app.use("/learn", servePage("../api/", "simulation"));
    app.use(servePage("api/", options.connection?.dir === undefined ? "live" : "develop"));
  }
  app.use(rejectUnknownRoute, handleError);
  const server = await serveApp(app, host, port);
  const stopping = new AbortController();
  if (hasPage) void watchExternalPostgres(cluster, clock, stopping.signal);
  const stop = async () => {
    stopping.abort();
    await lightning.save?.()?.catch(() => changes.drain(clock));
    api.close();
    return server.stop();
  };
  const reachableHost = host === "0.0.0.0" || host === "::" ? "127.0.0.1" : host;
  const urlHost = reachableHost.includes(":") ? `[${reachableHost}]` : reachableHost;
  return { url: `http://${urlHost}:${server.port}/`, stop, [Symbol.asyncDispose]: stop };
}
