import { once } from "node:events";
import http, { type RequestListener, type RequestOptions } from "node:http";
import type { AddressInfo } from "node:net";
import type { MockTracker } from "node:test";

/**
 * Sends every HTTP request of this process to `listener`, which sees the whole URL in
 * `request.url`. Resolves with a function that restores `http.request` and stops the server.
 */
export async function interceptRequests(
  mock: MockTracker,
  listener: RequestListener,
): Promise<() => void> {
  const server = http.createServer(listener).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const { request } = http;
  const redirect = (url: URL, options: RequestOptions, onResponse: () => void) =>
    request({ ...options, host: "127.0.0.1", port, path: url.href }, onResponse);
  const mocked = mock.method(http, "request", redirect as typeof request);
  return () => {
    mocked.mock.restore();
    server.close().closeAllConnections();
  };
}
