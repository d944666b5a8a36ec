import { createRequire } from "node:module";
import { isIP } from "node:net";
import {
  checkServerIdentity,
  createSecureContext,
  type PeerCertificate,
  type SecureContext,
} from "node:tls";
import type * as grpcJs from "@grpc/grpc-js";
import type {
  CallOptions,
  ChannelCredentials,
  ChannelOptions,
  ClientDuplexStream,
  ClientOptions,
  ClientUnaryCall,
  Metadata,
  ServiceError,
} from "@grpc/grpc-js";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import { codeName, RpcError } from "../routing/status.ts";

export { RpcError, type StatusCode } from "../routing/status.ts";

/** How a client verifies the server, and identifies itself. */
export interface ClientTls {
  /** PEM; default: the system's certificate authorities. */
  readonly ca?: Buffer;
  readonly cert?: Buffer;
  readonly key?: Buffer;
  /** Accepts any certificate: for self-signed ones on a trusted machine. */
  readonly insecureSkipVerify?: boolean;
}

/** Options of a single call. */
export interface CallSettings {
  /**
   * The value of a key that ends in `-bin` is sent as bytes. A key or a value that HTTP/2 does not allow makes the call
   * fail with an Error that is not an RpcError.
   */
  readonly metadata?: { readonly [key: string]: string };
  /** Unix milliseconds; default: no deadline. */
  readonly deadline?: number;
  readonly signal?: AbortSignal;
}

/** Calls methods of a gRPC server by their definitions. */
export interface RpcClient {
  /** Rejects with an RpcError. */
  unary<T extends MethodTypes & { kind: "unary" }>(
    method: MethodDefinition<T>,
    request: T["requestInput"],
    settings?: CallSettings,
  ): Promise<T["response"]>;
  /** Throws an RpcError when the stream breaks; leaving the loop cancels the call. */
  serverStream<T extends MethodTypes & { kind: "serverStream" }>(
    method: MethodDefinition<T>,
    request: T["requestInput"],
    settings?: CallSettings,
  ): AsyncIterable<T["response"]>;
  /** Opens a bidirectional stream. Any failure is thrown by the iteration of the responses. */
  bidi<T extends MethodTypes & { kind: "bidi" }>(
    method: MethodDefinition<T>,
    settings?: CallSettings,
  ): BidiCall<T["requestInput"], T["response"]>;
  close(): void;
}

/**
 * A bidirectional stream: `send` sends requests, responses are iterated by one reader. The iteration throws an RpcError
 * when the call breaks, and leaving it cancels the call.
 */
export interface BidiCall<Request, Response> extends AsyncIterable<Response> {
  /**
   * Requests that the server has not accepted yet are kept in memory, without a limit: the caller knows how much it
   * sends.
   */
  send(request: Request): void;
  /** Ends the requests; responses may still follow. */
  end(): void;
  cancel(): void;
}

/** A client for `host:port`; without `tls` it uses plain text. It connects at the first call. */
export function createRpcClient(address: string, tls?: ClientTls): RpcClient {
  const client = new (grpc().Client)(
    address,
    channelCredentials(address, tls),
    channelOptions(address, tls),
  );
  return {
    unary: (method, request, settings = {}) =>
      new Promise((resolve, reject) => {
        const call = client.makeUnaryRequest(
          method.path,
          method.encodeRequest,
          method.decodeResponse,
          request,
          metadataOf(settings),
          callOptions(settings),
          (error, response) => (error ? reject(rpcError(error)) : resolve(response)),
        );
        cancelOnAbort(call, settings);
      }),
    async *serverStream(method, request, settings = {}) {
      const call = client.makeServerStreamRequest(
        method.path,
        method.encodeRequest,
        method.decodeResponse,
        request,
        metadataOf(settings),
        callOptions(settings),
      );
      cancelOnAbort(call, settings);
      try {
        yield* call;
      } catch (error) {
        throw rpcError(error as ServiceError);
      } finally {
        call.cancel();
      }
    },
    bidi(method, settings = {}) {
      const call = client.makeBidiStreamRequest(
        method.path,
        method.encodeRequest,
        method.decodeResponse,
        metadataOf(settings),
        callOptions(settings),
      );
      cancelOnAbort(call, settings);
      return bidiCall(call);
    },
    close: () => client.close(),
  };
}

/** The signal may have aborted already, and may outlive many calls. */
function cancelOnAbort(call: ClientUnaryCall, { signal }: CallSettings): void {
  if (signal === undefined) return;
  const cancel = () => call.cancel();
  signal.addEventListener("abort", cancel);
  call.once("status", () => signal.removeEventListener("abort", cancel));
  if (signal.aborted) cancel();
}

/** grpc-js reports a failure by one event, which may come before the stream is read: so it is kept. */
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
        throw rpcError(error as ServiceError);
      } finally {
        call.cancel();
      }
      if (failure !== undefined) throw rpcError(failure);
    },
  };
}

/**
 * Options for a client of another library that is based on grpc-js (npm etcd3) and passes options on: its channels then
 * use this TLS, which can skip verification where the library itself cannot.
 */
export function channelOptionsFor(tls: ClientTls | undefined): ClientOptions {
  return {
    channelFactoryOverride: (
      address: string,
      _given: ChannelCredentials,
      options: ChannelOptions,
    ) =>
      new (grpc().Channel)(address, channelCredentials(address, tls), {
        ...options,
        ...channelOptions(address, tls),
      }),
  };
}

let loaded: typeof grpcJs | undefined;

/** grpc-js, loaded with the first client: many processes never have one. */
function grpc(): typeof grpcJs {
  loaded ??= createRequire(import.meta.url)("@grpc/grpc-js") as typeof grpcJs;
  return loaded;
}

function channelCredentials(address: string, tls: ClientTls | undefined): ChannelCredentials {
  const { credentials } = grpc();
  if (tls === undefined) return credentials.createInsecure();
  const { ca = null, key = null, cert = null, insecureSkipVerify = false } = tls;
  const host = hostOf(address);
  const verification = {
    rejectUnauthorized: !insecureSkipVerify,
    checkServerIdentity: (_name: string, certificate: PeerCertificate) =>
      insecureSkipVerify ? undefined : checkServerIdentity(host, certificate),
  };
  if (insecureSkipVerify && ca === null && key === null && cert === null) {
    trustless ??= createSecureContext({ ca: [] });
    return credentials.createFromSecureContext(trustless, verification);
  }
  return credentials.createSsl(ca, key, cert, verification);
}

/**
 * For clients that check no certificate: reading the system's authorities again for each client takes Node some 5 ms.
 */
let trustless: SecureContext | undefined;

/**
 * TLS does not allow an IP address as the server name, and Node warns about each; so for such an address the name is
 * `localhost`, while the certificate is still checked against the address. An HTTP proxy from the environment is not
 * used, as in lncli: the address is that of the server itself. Each client has its own connection, so that one that
 * does not read its responses blocks no other.
 */
function channelOptions(address: string, tls: ClientTls | undefined): ChannelOptions {
  return {
    "grpc.max_receive_message_length": -1,
    "grpc.enable_http_proxy": 0,
    "grpc.use_local_subchannel_pool": 1,
    ...(tls !== undefined &&
      isIP(hostOf(address)) !== 0 && { "grpc.ssl_target_name_override": "localhost" }),
  };
}

/** The host of `host:port` or `[::1]:port`; a unix socket (`unix:/path`) counts as localhost, as in grpc-go. */
function hostOf(address: string): string {
  if (address.startsWith("unix:")) return "localhost";
  return address.replace(/:\d+$/, "").replace(/^\[(.*)\]$/, "$1");
}

function metadataOf(settings: CallSettings): Metadata {
  const metadata = new (grpc().Metadata)();
  for (const [key, value] of Object.entries(settings.metadata ?? {})) {
    metadata.set(key, key.endsWith("-bin") ? Buffer.from(value) : value);
  }
  return metadata;
}

function callOptions(settings: CallSettings): CallOptions {
  return settings.deadline === undefined ? {} : { deadline: settings.deadline };
}

function rpcError(error: ServiceError): RpcError {
  return new RpcError(codeName(error.code), error.details ?? error.message);
}
