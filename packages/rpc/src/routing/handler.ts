import type {
  MethodDefinition,
  MethodTypes,
  ServiceDefinition,
  ServiceTypes,
} from "@leaderlab/proto";

/** What a handler can know about the call besides its request. */
export interface Call {
  readonly method: MethodDefinition;
  /**
   * The listener that received the call. A handler whose answer depends on it breaks "one definition, many protocols".
   */
  readonly transport: "grpc" | "json";
  /** The client's address as `host:port`; empty when the socket is closed. */
  readonly peer: string;
  /** From the client's verified TLS certificate; undefined without one. */
  readonly commonName?: string | undefined;
  /** For a call that the server makes internally: the client's call that caused it. */
  readonly origin?: Call;
  /** Aborted when the client disconnects, cancels or reaches its deadline. */
  readonly signal: AbortSignal;
  /** Every value of a metadata key (a lower-case name); empty without one. */
  metadata(key: string): readonly string[];
  /** The keys that have values; missing for calls in memory. */
  metadataKeys?(): readonly string[];
}

/** Answers one request with one response. */
export type Unary<Request, Response> = (
  request: Request,
  call: Call,
) => Response | Promise<Response>;
/** Answers one request with a stream; it must end when the call's signal aborts. */
export type ServerStream<Request, Response> = (
  request: Request,
  call: Call,
) => AsyncIterable<Response>;
/** Answers a stream of requests with one response. */
export type ClientStream<Request, Response> = (
  requests: AsyncIterable<Request>,
  call: Call,
) => Promise<Response>;
/** Answers a stream with a stream; it must end when the call's signal aborts. */
export type Bidi<Request, Response> = (
  requests: AsyncIterable<Request>,
  call: Call,
) => AsyncIterable<Response>;

/** The type of the function that answers a method. */
export type Handler<T extends MethodTypes> = T["kind"] extends "unary"
  ? Unary<T["request"], T["responseInput"]>
  : T["kind"] extends "serverStream"
    ? ServerStream<T["request"], T["responseInput"]>
    : T["kind"] extends "clientStream"
      ? ClientStream<T["request"], T["responseInput"]>
      : Bidi<T["request"], T["responseInput"]>;

/** The functions that answer a service. A missing method answers UNIMPLEMENTED. */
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

/** Combines a definition with its handlers. */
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
