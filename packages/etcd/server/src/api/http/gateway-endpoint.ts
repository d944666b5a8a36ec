import { createRealClock } from "@leaderlab/clock/real";
import { type JsonDialect, type JsonGateway, RpcError, sendError } from "@leaderlab/rpc";
import type { Exchange } from "./exchange.ts";

/** Connection timeouts run in real time, even if the store's clock is virtual. */
const realClock = createRealClock();

/** Headers with this prefix are forwarded as gRPC metadata. */
const metadataPrefix = "grpc-metadata-";

/** The JSON format of etcd 3.6's gateway. */
export const etcdDialect: JsonDialect = {
  unary: { emitUnset: false, separator: "," },
  stream: { emitUnset: false, separator: "," },
  ignoreUnknown: true,
  errorSpace: " ",
  errorDetails: false,
  maxBodyBytes: 128 * 1024 * 1024,
  metadataKey(header) {
    if (header === "authorization") return header;
    return header.startsWith(metadataPrefix) ? header.slice(metadataPrefix.length) : undefined;
  },
  setTimer: (delayMs, callback) => realClock.setTimer(delayMs, callback),
};

/** Passes a request to the JSON gateway. /v3beta is etcd's legacy alias for /v3. */
export function serveGateway(
  gateway: JsonGateway,
  { request, response }: Pick<Exchange, "request" | "response">,
): void {
  request.url = (request.url ?? "").replace(/^\/v3beta\//, "/v3/");
  if (!gateway(request, response))
    sendError(response, new RpcError("NOT_FOUND", "Not Found"), etcdDialect);
}
