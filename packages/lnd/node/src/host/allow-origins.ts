import type { GatewayHandler } from "@leaderlab/rpc";

/**
 * Adds CORS headers for the given origins (`*` for any), and answers preflight requests. Requests
 * without an Origin header pass through unchanged. Mirrors: lnd rpcserver.go allowCORS.
 */
export function allowOrigins(handle: GatewayHandler, origins: readonly string[]): GatewayHandler {
  if (origins.length === 0) return handle;
  return (request, response) => {
    const origin = String(request.headers["origin"] ?? "");
    if (origin === "") {
      handle(request, response);
      return;
    }
    response.setHeader(
      "Access-Control-Allow-Headers",
      "Content-Type, Accept, Grpc-Metadata-Macaroon",
    );
    response.setHeader("Access-Control-Allow-Methods", "GET, POST, DELETE");
    if (origins.includes("*") || origins.includes(origin)) {
      response.setHeader("Access-Control-Allow-Origin", origin);
    }
    if (request.method !== "OPTIONS") {
      handle(request, response);
      return;
    }
    response.removeHeader("Connection");
    response.writeHead(200, { "Content-Length": 0 });
    response.end();
  };
}
