import { type AddressInfo, createServer, type Socket } from "node:net";

/** A port with a listener that is not lnd. */
export interface FakeListener {
  readonly port: number;
  stop(): Promise<void>;
}

/** The connection limit. Further connections are closed immediately. */
const maxConnections = 1000;

/**
 * Listens on a port of 127.0.0.1, or on a free one for 0, and passes each connection to
 * `onConnection` unread. Rejects with Node's error, such as EADDRINUSE, if it cannot listen.
 */
export function listenOn(
  port: number,
  onConnection: (socket: Socket) => void,
): Promise<FakeListener> {
  const sockets = new Set<Socket>();
  const server = createServer({ pauseOnConnect: true, allowHalfOpen: true }, (socket) => {
    sockets.add(socket);
    socket.on("close", () => sockets.delete(socket));
    socket.on("error", () => socket.destroy());
    onConnection(socket);
  });
  server.maxConnections = maxConnections;
  const stop = () =>
    new Promise<void>((resolve) => {
      server.close(() => resolve());
      for (const socket of sockets) socket.destroy();
    });
  return new Promise((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, "127.0.0.1", () => {
      server.off("error", reject);
      server.on("error", () => {});
      resolve({ port: (server.address() as AddressInfo).port, stop });
    });
  });
}

/** Accepts connections, but never sends or reads anything. */
export function startSilentPort(port: number): Promise<FakeListener> {
  return listenOn(port, () => {});
}
