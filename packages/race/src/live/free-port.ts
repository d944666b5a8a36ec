import { type AddressInfo, createServer } from "node:net";

/** Returns `port` if it is free on 127.0.0.1, or any free port if `port` is 0. Rejects if it is in use. */
export function findFreePort(port = 0): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer((socket) => socket.destroy());
    server.on("error", reject);
    server.listen(port, "127.0.0.1", () => {
      const bound = (server.address() as AddressInfo).port;
      server.close(() => resolve(bound));
    });
  });
}
