import {
  createJsonGateway,
  type GatewayHandler,
  type JsonDialect,
  type Router,
  RpcError,
  sendError,
} from "@leaderlab/rpc";
import { allowOrigins } from "./allow-origins.ts";

/** The JSON format of lnd's REST proxy. */
const lndDialect: JsonDialect = {
  unary: { emitUnset: true, separator: ", " },
  stream: { emitUnset: true, separator: "," },
  ignoreUnknown: false,
  errorSpace: "\u00a0",
  errorDetails: true,
  maxBodyBytes: 64 * 1024 * 1024,
  metadataKey: (header) =>
    header.startsWith("grpc-metadata-") ? header.slice("grpc-metadata-".length) : undefined,
};

/**
 * Creates the handler for lnd's REST API, independent of any socket. `corsOrigins` lists the
 * origins that CORS allows (`*` for any; default: none).
 */
export function createRestHandler(
  router: Router,
  corsOrigins: readonly string[] = [],
): GatewayHandler {
  const gateway = createJsonGateway(router, lndDialect);
  return allowOrigins((request, response) => {
    if (gateway(request, response)) return;
    sendError(response, new RpcError("NOT_FOUND", "Not Found"), lndDialect);
  }, corsOrigins);
}
