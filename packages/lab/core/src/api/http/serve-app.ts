import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";

/** A listening HTTP server. */
export interface ListeningServer {
  readonly port: number;
  /** Stops listening and closes all connections. */
  stop(): Promise<void>;
}

/**
 * Starts an HTTP server for `app`. Port 0 picks a free port. Rejects with Node's error (such as
 * EADDRINUSE) if it cannot listen.
 */
export async function serveApp(
  app: RequestListener,
  host: string,
  port: number,
): Promise<ListeningServer> {
  const server = createServer(app);
  await new Promise<void>((resolve, reject) => {
    // Keep this listener attached, so that a later accept error (such as EMFILE) is not fatal.
    server.on("error", reject);
    server.listen(port, host, resolve);
  });
  return {
    port: (server.address() as AddressInfo).port,
    stop: async () => {
      server.closeAllConnections();
      await new Promise<void>((resolve) => server.close(() => resolve()));
    },
  };
}
