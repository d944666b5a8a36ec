import type {
  CallOptions,
  ClientDuplexStream,
  ClientUnaryCall,
  Metadata,
  ServiceError,
} from "@grpc/grpc-js";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import { codeName, RpcError } from "../routing/status.ts";
import { channelCredentials, channelOptions, grpc } from "./channel.ts";
import type { ClientTls } from "./client-tls.ts";

export { RpcError, type StatusCode } from "../routing/status.ts";
export { channelOptionsFor } from "./channel.ts";
export type { ClientTls } from "./client-tls.ts";

/** Options for `createRpcClient`. */
export interface RpcClientOptions {
  /** Larger responses fail with RESOURCE_EXHAUSTED. Default: 200 MiB, as in lncli. */
  readonly maxResponseBytes?: number;
  /** @internal The name to send as `:authority` and SNI. Default: that of the address. */
  readonly authority?: string | undefined;
}

const defaultMaxResponseBytes = 200 * 1024 * 1024;

/** Options for a single call. */
export interface CallSettings {
  /**
   * Request metadata. Values of keys that end in `-bin` are sent as bytes. A key or value that
   * HTTP/2 forbids fails the call with a plain Error instead of an RpcError.
   */
  readonly metadata?: { readonly [key: string]: string };
  /** The deadline in Unix milliseconds. Default: none. */
  readonly deadline?: number;
  readonly signal?: AbortSignal;
}

/** A gRPC client that calls methods by their definitions. */
export interface RpcClient {
  /** Makes a unary call. Rejects with an RpcError. */
  unary<T extends MethodTypes & { kind: "unary" }>(
    method: MethodDefinition<T>,
    request: T["requestInput"],
    settings?: CallSettings,
  ): Promise<T["response"]>;
  /**
   * Makes a server-streaming call. Iteration throws an RpcError on failure, and leaving the loop
   * cancels the call.
   */
  serverStream<T extends MethodTypes & { kind: "serverStream" }>(
    method: MethodDefinition<T>,
    request: T["requestInput"],
    settings?: CallSettings,
  ): AsyncIterable<T["response"]>;
  /** Opens a bidirectional stream. Failures are thrown while iterating the responses. */
  bidi<T extends MethodTypes & { kind: "bidi" }>(
    method: MethodDefinition<T>,
    settings?: CallSettings,
  ): BidiCall<T["requestInput"], T["response"]>;
  close(): void;
}

/**
 * A bidirectional call. A single consumer iterates the responses. Iteration throws an RpcError if
 * the call fails, and leaving the loop cancels the call.
 */
export interface BidiCall<Request, Response> extends AsyncIterable<Response> {
  /**
   * Sends a request. There is no backpressure: requests are buffered in memory until the server
   * reads them.
   */
  send(request: Request): void;
  /** Half-closes the call. Responses may still arrive. */
  end(): void;
  cancel(): void;
}

/**
 * Creates a client for `host:port` that connects on the first call. Without `tls` it uses
 * plaintext.
 *
 * @example
 * const client = createRpcClient("127.0.0.1:10009", { ca });
 * const { state } = await client.unary(lnd.state.methods.GetState, {});
 */
export function createRpcClient(
  address: string,
  tls?: ClientTls,
  options: RpcClientOptions = {},
): RpcClient {
  const { maxResponseBytes = defaultMaxResponseBytes, authority } = options;
  const client = new (grpc().Client)(address, channelCredentials(address, tls), {
    ...channelOptions(address, tls, maxResponseBytes),
    ...(authority !== undefined && {
      "grpc.default_authority": authority,
      "grpc.ssl_target_name_override": authority,
    }),
  });
  return {
    unary: (method, request, settings = {}) =>
      new Promise((resolve, reject) => {
        const call = client.makeUnaryRequest(
          method.path,
          method.encodeRequest,
          method.decodeResponse,
          request,
          toMetadata(settings),
          callOptions(settings),
          (error, response) => (error ? reject(fromServiceError(error)) : resolve(response)),
        );
        cancelOnAbort(call, settings);
      }),
    async *serverStream(method, request, settings = {}) {
      const call = client.makeServerStreamRequest(
        method.path,
        method.encodeRequest,
        method.decodeResponse,
        request,
        toMetadata(settings),
        callOptions(settings),
      );
      cancelOnAbort(call, settings);
      try {
        yield* call;
      } catch (error) {
        throw fromServiceError(error as ServiceError);
      } finally {
        call.cancel();
      }
    },
    bidi(method, settings = {}) {
      const call = client.makeBidiStreamRequest(
        method.path,
        method.encodeRequest,
        method.decodeResponse,
        toMetadata(settings),
        callOptions(settings),
      );
      cancelOnAbort(call, settings);
      return bidiCall(call);
    },
    close: () => client.close(),
  };
}

/**
 * Cancels the call when the signal aborts. The signal may already be aborted, or outlive many
 * calls.
 */
function cancelOnAbort(call: ClientUnaryCall, { signal }: CallSettings): void {
  if (signal === undefined) return;
  const cancel = () => call.cancel();
  signal.addEventListener("abort", cancel);
  call.once("status", () => signal.removeEventListener("abort", cancel));
  if (signal.aborted) cancel();
}

/** Wraps a grpc-js stream. Stores its error event, which may fire before anyone starts reading. */
function bidiCall<Request, Response>(
  call: ClientDuplexStream<Request, Response>,
): BidiCall<Request, Response> {
  let failure: ServiceError | undefined;
  call.on("error", (error: ServiceError) => {
    failure = error;
  });
  return {
    send: (request) => void call.write(request),
    end: () => call.end(),
    cancel: () => call.cancel(),
    async *[Symbol.asyncIterator]() {
      try {
        yield* call;
      } catch (error) {
        throw fromServiceError(error as ServiceError);
      } finally {
        call.cancel();
      }
      if (failure !== undefined) throw fromServiceError(failure);
    },
  };
}

function toMetadata(settings: CallSettings): Metadata {
  const metadata = new (grpc().Metadata)();
  for (const [key, value] of Object.entries(settings.metadata ?? {})) {
    metadata.set(key, key.endsWith("-bin") ? Buffer.from(value) : value);
  }
  return metadata;
}

function callOptions(settings: CallSettings): CallOptions {
  return settings.deadline === undefined ? {} : { deadline: settings.deadline };
}

function fromServiceError(error: ServiceError): RpcError {
  return new RpcError(codeName(error.code), error.details ?? error.message);
}
