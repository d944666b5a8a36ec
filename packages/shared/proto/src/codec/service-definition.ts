/** Which side of a method streams. */
export type MethodKind = "unary" | "clientStream" | "serverStream" | "bidi";

/**
 * The message types of a method. Decoders return `request` and `response`, and encoders accept the
 * `Input` variants.
 */
export interface MethodTypes {
  kind: MethodKind;
  request: unknown;
  requestInput: unknown;
  response: unknown;
  responseInput: unknown;
}

/** A service's methods by name, as generated. */
export type ServiceTypes<S> = { [M in keyof S]: MethodTypes };

/** An HTTP route for a method, from a `google.api.http` rule. */
export interface HttpBinding {
  readonly verb: "GET" | "POST" | "PUT" | "DELETE" | "PATCH";
  /** The path template, which may contain `{field}` parameters. */
  readonly path: string;
  /** Whether the body is the whole request (`body: "*"`). */
  readonly hasBody: boolean;
}

/** Everything needed to serve or call a method. */
export interface MethodDefinition<T extends MethodTypes = MethodTypes> {
  readonly name: string;
  /** The gRPC path, such as `/etcdserverpb.KV/Range`. */
  readonly path: string;
  readonly kind: T["kind"];
  /** The full name of the request message, for looking it up in the schema. */
  readonly requestType: string;
  readonly responseType: string;
  readonly bindings: readonly HttpBinding[];
  /** Encoders omit fields that have their default value. */
  readonly encodeRequest: (request: T["requestInput"]) => Buffer;
  readonly encodeResponse: (response: T["responseInput"]) => Buffer;
  /** Decoders fill in every field, and throw on malformed input. */
  readonly decodeRequest: (bytes: Buffer) => T["request"];
  readonly decodeResponse: (bytes: Buffer) => T["response"];
}

/** A gRPC service and its methods. */
export interface ServiceDefinition<S extends ServiceTypes<S> = Record<string, MethodTypes>> {
  /** The full name, such as `etcdserverpb.KV`. */
  readonly name: string;
  readonly methods: { readonly [M in keyof S]-?: MethodDefinition<NonNullable<S[M]>> };
}
