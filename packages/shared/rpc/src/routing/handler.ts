import type {
  MethodDefinition,
  MethodTypes,
  ServiceDefinition,
  ServiceTypes,
} from "@leaderlab/proto";

/** The context of a call, passed to handlers, guards and interceptors. */
export interface Call {
  readonly method: MethodDefinition;
  /** The transport that received the call. Handlers should behave the same on both. */
  readonly transport: "grpc" | "json";
  /** The client's `host:port`. Empty if the socket is closed. */
  readonly peer: string;
  /** The common name in the client's verified TLS certificate, if it presented one. */
  readonly commonName?: string | undefined;
  /** For a call that the server makes internally, the client call that caused it. */
  readonly origin?: Call;
  /** Aborted when the client disconnects, cancels or reaches its deadline. */
  readonly signal: AbortSignal;
  /** Returns all values of a lower-case metadata key. */
  metadata(key: string): readonly string[];
  /** Returns all metadata keys. In-memory calls do not implement it. */
  metadataKeys?(): readonly string[];
}

/** A handler for a unary method. */
export type Unary<Request, Response> = (
  request: Request,
  call: Call,
) => Response | Promise<Response>;
/** A handler for a server-streaming method. It must finish when `call.signal` aborts. */
export type ServerStream<Request, Response> = (
  request: Request,
  call: Call,
) => AsyncIterable<Response>;
/** A handler for a client-streaming method. */
export type ClientStream<Request, Response> = (
  requests: AsyncIterable<Request>,
  call: Call,
) => Promise<Response>;
/** A handler for a bidirectional method. It must finish when `call.signal` aborts. */
export type Bidi<Request, Response> = (
  requests: AsyncIterable<Request>,
  call: Call,
) => AsyncIterable<Response>;

/** The handler type for a method of any kind. */
export type Handler<T extends MethodTypes> = T["kind"] extends "unary"
  ? Unary<T["request"], T["responseInput"]>
  : T["kind"] extends "serverStream"
    ? ServerStream<T["request"], T["responseInput"]>
    : T["kind"] extends "clientStream"
      ? ClientStream<T["request"], T["responseInput"]>
      : Bidi<T["request"], T["responseInput"]>;

/** The handlers of a service. Methods without one fail with UNIMPLEMENTED. */
export type Handlers<S extends ServiceTypes<S>> = {
  readonly [M in keyof S]?: Handler<NonNullable<S[M]>>;
};

/** A method with its handler. */
export interface Endpoint {
  readonly service: string;
  readonly method: MethodDefinition;
  readonly handler: Handler<MethodTypes> | undefined;
}

/** A service with its handlers. */
export interface Implementation {
  readonly service: string;
  readonly endpoints: readonly Endpoint[];
}

/** Binds handlers to a service definition. */
export function implement<S extends ServiceTypes<S>>(
  definition: ServiceDefinition<S>,
  handlers: Handlers<S>,
): Implementation {
  const methods = Object.values(definition.methods) as MethodDefinition[];
  const byName = handlers as { readonly [method: string]: Handler<MethodTypes> | undefined };
  return {
    service: definition.name,
    endpoints: methods.map((method) => ({
      service: definition.name,
      method,
      handler: byName[method.name],
    })),
  };
}
