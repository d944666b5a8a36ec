import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";

const types: { readonly [extension: string]: string } = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
  ".json": "application/json",
  ".svg": "image/svg+xml",
};

/** A minimal static file server that serves a folder under a subpath. */
export interface StaticServer extends AsyncDisposable {
  readonly url: string;
  /** The requested paths, in order. */
  readonly requests: readonly string[];
}

const strictPolicy =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; worker-src 'self'";

/** Serves a folder at `/some/folder/` with a Content Security Policy. */
export async function serveFolder(folder: string, policy = strictPolicy): Promise<StaticServer> {
  const place = "/some/folder/";
  const requests: string[] = [];
  const server = createServer(({ url = "" }, response) => {
    requests.push(url);
    const path = url.replace(/\/$/, "/index.html").slice(place.length);
    response.setHeader("Content-Type", types[extname(path)] ?? "text/plain");
    response.setHeader("Content-Security-Policy", policy);
    try {
      response.end(readFileSync(join(folder, path)));
    } catch {
      response.statusCode = 404;
      response.end();
    }
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${place}`,
    requests,
    [Symbol.asyncDispose]: async () => {
      server.closeAllConnections();
      await new Promise<void>((resolve) => server.close(() => resolve()));
    },
  };
}
