import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Express } from "express";

/** Pages that are being served. */
export interface ServedApp {
  readonly port: number;
  /** Ends every connection, too. */
  stop(): Promise<void>;
}

/** Serves pages at an address. Rejects with Node's error (EADDRINUSE …) when the port cannot be had; 0 is a free one. */
export async function serveApp(app: Express, host: string, port: number): Promise<ServedApp> {
  const server = createServer(app);
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, host, () => {
      server.off("error", reject);
      resolve();
    });
  });
  return {
    port: (server.address() as AddressInfo).port,
    stop: async () => {
      server.closeAllConnections();
      await new Promise<void>((resolve) => server.close(() => resolve()));
    },
  };
}
