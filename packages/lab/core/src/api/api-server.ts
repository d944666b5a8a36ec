import type { RequestListener } from "node:http";
import { watchExternalPostgres } from "../nodes/watch-postgres.ts";
import type { ApiServerOptions } from "./api-server-options.ts";
import { serveApp } from "./http/serve-app.ts";
import { collectMetrics } from "./routes/cluster-metrics.ts";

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
  const renderMetrics = collectMetrics(cluster);
  const create = async () => (await import("./create-app.ts")).createApp(options, renderMetrics);
  let created = options.isLazy ? undefined : create();
  await created;
  const handle: RequestListener = (request, response) => {
    created ??= create();
    created.then(
      ({ app }) => app(request, response),
      (error: Error) => response.writeHead(500).end(JSON.stringify({ error: error.message })),
    );
  };
  const server = await serveApp(handle, host, port);
  const stopping = new AbortController();
  if (hasPage) void watchExternalPostgres(cluster, clock, stopping.signal);
  const stop = async () => {
    stopping.abort();
    await created?.then(
      ({ close }) => close(),
      () => {},
    );
    return server.stop();
  };
  const reachableHost = host === "0.0.0.0" || host === "::" ? "127.0.0.1" : host;
  const urlHost = reachableHost.includes(":") ? `[${reachableHost}]` : reachableHost;
  return { url: `http://${urlHost}:${server.port}/`, stop, [Symbol.asyncDispose]: stop };
}
