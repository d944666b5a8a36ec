import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import { type FakeListener, listenOn } from "./silent-port.ts";

/** Bytes that are not valid TLS (which begins with 0x16), HTTP or text. */
const garbage = Buffer.from(Array.from({ length: 256 }, (_, index) => (index * 167 + 0x80) & 0xff));

/** Answers every connection with bytes that are not TLS, HTTP or text, and closes it. */
export function startGarbagePort(port: number): Promise<FakeListener> {
  return listenOn(port, (socket) => {
    socket.resume();
    socket.end(garbage);
  });
}

/** The page of an unrelated server that listens on lnd's port by mistake. */
const page = "<!doctype html><title>Welcome</title><h1>It works!</h1>\n";

/** Starts an HTTPS server with the node's certificate that answers every request with that page. */
export async function startUnrelatedSite(
  port: number,
  files: { readonly certificatePath: string; readonly keyPath: string },
): Promise<FakeListener> {
  const tls = { cert: readFileSync(files.certificatePath), key: readFileSync(files.keyPath) };
  const server = createServer(tls, (_request, response) => {
    response.writeHead(200, { "content-type": "text/html" }).end(page);
  });
  server.on("tlsClientError", (_error, socket) => socket.destroy());
  server.on("clientError", (_error, socket) => socket.destroy());
  return listenOn(port, (socket) => server.emit("connection", socket));
}
