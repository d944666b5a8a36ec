import type { Clock } from "@leaderlab/clock";
import { goQuote } from "@leaderlab/golang";
import { createRpcClient, RpcError } from "@leaderlab/rpc/client";
import type { Connection, ConnectionOptions } from "../connection.ts";
import { lncliTexts } from "../lncli-texts.ts";
import type { RpcServer } from "../rpc-server.ts";
import { dialFailure } from "./dial-failure.ts";

/** Makes a connection. Nothing is dialled before the first call. */
export function connect(options: ConnectionOptions, clock: Clock): Connection {
  const { server, tls, metadata } = options;
  const client = createRpcClient(grpcTarget(server), tls);
  const problem = metadataProblem(metadata);
  const settings = (signal: AbortSignal | undefined) => {
    if (signal?.aborted) throw new RpcError("CANCELLED", lncliTexts.canceled);
    if (problem !== undefined) throw new RpcError("INTERNAL", problem);
    return { metadata, ...(signal !== undefined && { signal }) };
  };
  const clarify = (error: unknown, signal: AbortSignal | undefined) =>
    withDialReason(error, signal, () => dialFailure(options, clock));
  return {
    async unary(method, request, signal) {
      try {
        return await client.unary(method, request, settings(signal));
      } catch (error) {
        throw await clarify(error, signal);
      }
    },
    async *serverStream(method, request, signal) {
      try {
        yield* client.serverStream(method, request, settings(signal));
      } catch (error) {
        throw await clarify(error, signal);
      }
    },
    close: () => client.close(),
  };
}

/** Why grpc-go would refuse the keys or values from `--metadata`. */
function metadataProblem(metadata: ConnectionOptions["metadata"]): string | undefined {
  for (const [key, value] of Object.entries(metadata)) {
    if (key === "") return lncliTexts.emptyMetadataKey;
    if (!/^:?[0-9a-z_.-]+$/i.test(key)) return lncliTexts.invalidMetadataKey(goQuote(key));
    const isText = /^[ -~]*$/.test(value) || key.endsWith("-bin");
    if (!isText) return lncliTexts.invalidMetadataValue(goQuote(key));
  }
  return undefined;
}

/** A server's address in grpc-js' form. `none` resolves to nothing, and dialling again then finds the reason. */
function grpcTarget(server: RpcServer): string {
  if (server.kind === "unix") return `unix:${server.path}`;
  if (server.kind === "none") return "127.0.0.1:0";
  return `${server.host.includes(":") ? `[${server.host}]` : server.host}:${server.port}`;
}

/** Texts that come from grpc-js itself, not from the server, when a call did not get through. */
const ownWords = {
  notConnected: /^(No connection established|Name resolution failed)/,
  lost: /^(Connection dropped|Call cancelled|Stream closed|Received RST_STREAM|Stream refused|read ECONNRESET)/,
} as const;

/** Replaces grpc-js' error of a failed call with that of grpc-go. */
async function withDialReason(
  error: unknown,
  signal: AbortSignal | undefined,
  explain: () => Promise<string | undefined>,
): Promise<unknown> {
  if (signal?.aborted) return new RpcError("CANCELLED", lncliTexts.canceled);
  if (!(error instanceof RpcError)) return error;
  if (ownWords.lost.test(error.message)) {
    return new RpcError("UNAVAILABLE", lncliTexts.connectionLost);
  }
  if (error.code !== "UNAVAILABLE" || !ownWords.notConnected.test(error.message)) return error;
  return new RpcError("UNAVAILABLE", (await explain()) ?? lncliTexts.connectionLost);
}
