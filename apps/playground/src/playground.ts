import type { Clock } from "@leaderlab/clock";
import type { Cluster, LabNetwork } from "@leaderlab/cluster";
import express from "express";
import { protectPage } from "./http/protect-page.ts";
import { refuseForeignSites } from "./http/refuse-foreign-sites.ts";
import { serveApp } from "./http/serve-app.ts";
import { servePlayer } from "./player-page.ts";
import { createApi } from "./routes/api.ts";
import { serviceRoutes } from "./routes/service-routes.ts";

/** Options of a playground. */
export interface PlaygroundOptions {
  readonly cluster: Cluster;
  readonly clock: Clock;
  /** Its chain and channels, if it has any. */
  readonly network?: LabNetwork | undefined;
  /** Default 127.0.0.1. */
  readonly host?: string;
  /** 0 for a free port. */
  readonly port: number;
  /** Whether there is a page, besides the API. Default true. */
  readonly hasPage?: boolean;
}

/** The API of a cluster that is being served, with its page. */
export interface Playground extends AsyncDisposable {
  /** `http://127.0.0.1:5170/` */
  readonly url: string;
  stop(): Promise<void>;
}

/** Serves the API and the page of a cluster. Rejects with Node's error (EADDRINUSE …) when the port cannot be had. */
export async function startPlayground(options: PlaygroundOptions): Promise<Playground> {
  const { cluster, clock, host = "127.0.0.1", port, hasPage = true } = options;
  const app = express();
  app.disable("x-powered-by");
  app.use(protectPage, refuseForeignSites(host));
  const api = createApi(cluster, clock, options.network);
  app.use("/api", api.router);
  app.use(serviceRoutes(cluster));
  if (hasPage) {
    app.use("/learn", servePlayer("../api/", "simulation"));
    app.use(servePlayer("api/", "live"));
  }
  app.use((_request, response) => {
    response.status(404).type("text").send("not found\n"); // express' own page would replace the policy
  });
  const served = await serveApp(app, host, port);
  const stop = () => {
    api.close();
    return served.stop();
  };
  const shown = host.includes(":") ? `[${host}]` : host;
  return { url: `http://${shown}:${served.port}/`, stop, [Symbol.asyncDispose]: stop };
}
