import type { Clock } from "@leaderlab/clock";
import { goQuote } from "@leaderlab/golang";
import { labClientKey } from "@leaderlab/lnd-node/metadata-keys";
import { createRpcClient, RpcError } from "@leaderlab/rpc/client";
import type { Connection, ConnectionOptions } from "../core/connection.ts";
import { lncliTexts } from "../core/lncli-texts.ts";
import type { RpcServer } from "../core/rpc-server.ts";
import { dialFailure } from "./dial-failure.ts";

/** Tells a lab that these calls are not those of the user's app. Real lnd ignores it. */
const labClient = { [labClientKey]: "lncli" };

/** Creates a connection that dials on its first call. */
export function connect(options: ConnectionOptions, clock: Clock): Connection {
  const { server, tls, metadata } = options;
  const client = createRpcClient(grpcTarget(server), tls);
  const metadataError = validateMetadata(metadata);
  const callOptions = (signal: AbortSignal | undefined) => {
    if (signal?.aborted) throw new RpcError("CANCELLED", lncliTexts.canceled);
    if (metadataError !== undefined) throw new RpcError("INTERNAL", metadataError);
    return { metadata: { ...metadata, ...labClient }, ...(signal !== undefined && { signal }) };
  };
  const translate = (error: unknown, signal: AbortSignal | undefined) =>
    translateTransportError(error, signal, () => dialFailure(options, clock));
  return {
    async unary(method, request, signal) {
      try {
        return await client.unary(method, request, callOptions(signal));
      } catch (error) {
        throw await translate(error, signal);
      }
    },
    async *serverStream(method, request, signal) {
      try {
        yield* client.serverStream(method, request, callOptions(signal));
      } catch (error) {
        throw await translate(error, signal);
      }
    },
    close: () => client.close(),
  };
}

/** Returns grpc-go's error for invalid `--metadata` keys or values, if any. */
function validateMetadata(metadata: ConnectionOptions["metadata"]): string | undefined {
  for (const [key, value] of Object.entries(metadata)) {
    if (key === "") return lncliTexts.emptyMetadataKey;
    if (!/^:?[0-9a-z_.-]+$/i.test(key)) return lncliTexts.invalidMetadataKey(goQuote(key));
    const isText = /^[ -~]*$/.test(value) || key.endsWith("-bin");
    if (!isText) return lncliTexts.invalidMetadataValue(goQuote(key));
  }
  return undefined;
}

/**
 * Formats a server address for grpc-js. An invalid address becomes port 0, and `dialFailure` then
 * reports the real reason.
 */
function grpcTarget(server: RpcServer): string {
  if (server.kind === "unix") return `unix:${server.path}`;
  if (server.kind === "none") return "127.0.0.1:0";
  return `${server.host.includes(":") ? `[${server.host}]` : server.host}:${server.port}`;
}

/** Matches transport errors that come from grpc-js itself, as opposed to the server. */
const transportErrors = {
  notConnected: /^(No connection established|Name resolution failed)/,
  lost: /^(Connection dropped|Call cancelled|Stream closed|Received RST_STREAM|Stream refused|read ECONNRESET)/,
} as const;

/** Translates a grpc-js transport error into grpc-go's. */
async function translateTransportError(
  error: unknown,
  signal: AbortSignal | undefined,
  diagnose: () => Promise<string | undefined>,
): Promise<unknown> {
  if (signal?.aborted) return new RpcError("CANCELLED", lncliTexts.canceled);
  if (!(error instanceof RpcError)) return error;
  if (transportErrors.lost.test(error.message)) {
    return new RpcError("UNAVAILABLE", lncliTexts.connectionLost);
  }
  if (error.code !== "UNAVAILABLE" || !transportErrors.notConnected.test(error.message))
    return error;
  return new RpcError("UNAVAILABLE", (await diagnose()) ?? lncliTexts.connectionLost);
}
