import { goQuote } from "@leaderlab/golang";
import type { MethodTypes } from "@leaderlab/proto";
import { after } from "./after.ts";
import type { ApiView } from "./api-view.ts";
import { type Conversation, unwrapAnswerEach } from "./conversation.ts";
import type {
  Bidi,
  Call,
  ClientStream,
  Endpoint,
  Implementation,
  ServerStream,
  Unary,
} from "./handler.ts";
import { CallInterceptors, type CreateInterceptor, canceled } from "./interceptor.ts";
import { isExpected, RpcError, toRpcError } from "./status.ts";

/** Runs before the handler on every transport, and throws to reject the call. */
export type Guard = (call: Call) => void | Promise<void>;

export interface RouterOptions {
  readonly implementations: readonly Implementation[];
  readonly view?: ApiView;
  /** Guards run in order until one throws. */
  readonly guards?: readonly Guard[];
  /** Interceptors, outermost first. They all wrap the guards. */
  readonly interceptors?: readonly CreateInterceptor[];
  /** Called with unexpected errors. The client only sees INTERNAL. */
  readonly onFault: (error: unknown, call: Call) => void;
}

/** Runs a call's interceptors, guards and handler. All listeners of a server share one router. */
export interface Router {
  readonly endpoints: readonly Endpoint[];
  readonly view?: ApiView | undefined;
  /**
   * Handles a unary call. Returns or throws synchronously if the guards, interceptors and handler
   * are all synchronous, and returns a promise otherwise. This and the other `answer` methods only
   * fail with RpcError.
   */
  answerUnary(endpoint: Endpoint, request: unknown, call: Call): unknown;
  answerServerStream(endpoint: Endpoint, request: unknown, call: Call): AsyncIterable<unknown>;
  answerClientStream(endpoint: Endpoint, requests: Requests, call: Call): Promise<unknown>;
  answerBidi(endpoint: Endpoint, requests: Requests, call: Call): AsyncIterable<unknown>;
  /**
   * Starts a call whose handler was made by `answerEach`. Returns undefined for other handlers,
   * which need `answerBidi`.
   */
  converse(endpoint: Endpoint, call: Call): Conversation | undefined;
  /**
   * Runs the guards early, before the request has been read. They do not run again for this call.
   * Throws or rejects if a guard rejects the call.
   */
  admit(call: Call): void | Promise<void>;
  /** Returns grpc-go's error for an unknown method path. */
  refuseUnknown(path: string): RpcError;
  /**
   * Converts a thrown value into the RpcError to send to the client, and reports unexpected errors
   * to `onFault`.
   */
  refusalOf(thrown: unknown, call: Call): RpcError;
}

type Requests = AsyncIterable<unknown>;
type Request = MethodTypes["request"];
type Response = MethodTypes["responseInput"];
/**
 * Passes the request through the interceptors, then returns the function to run after the guards.
 */
type PrepareHandler<T> = (
  interceptors: CallInterceptors | undefined,
) => (() => T) | Promise<() => T>;

/** Creates a router. Each service and method path may appear only once. */
export function createRouter(options: RouterOptions): Router {
  const { implementations, guards = [], interceptors: factories = [] } = options;
  const endpoints = implementations.flatMap((implementation) => implementation.endpoints);
  const services = new Set(implementations.map((implementation) => implementation.service));
  const { single, stream, refusalOf, admit, guard } = createPipeline({
    ...options,
    guards,
    interceptors: factories,
  });
  const unimplemented = (path: string) => refuseUnknown(services, path);
  const getHandler = <H>(endpoint: Endpoint): H => {
    if (endpoint.handler === undefined) throw unimplemented(endpoint.method.path);
    return endpoint.handler as H;
  };

  return {
    endpoints,
    view: options.view,
    answerUnary(endpoint, request, call) {
      const interceptors = CallInterceptors.open(factories, call);
      const fail = (thrown: unknown): never => {
        const error = refusalOf(thrown, call);
        interceptors?.end(error);
        throw error;
      };
      try {
        const intercepted = interceptors?.single("request", request);
        const guardResult = after(intercepted, () => guard(call));
        const response = after(guardResult, () =>
          getHandler<Unary<Request, Response>>(endpoint)(request, call),
        );
        const result =
          interceptors === undefined
            ? response
            : after(response, (message) => interceptors.respond(message));
        return result instanceof Promise ? result.catch(fail) : result;
      } catch (thrown) {
        return fail(thrown);
      }
    },
    answerClientStream: (endpoint, requests, call) =>
      single(call, CallInterceptors.open(factories, call), (interceptors) => {
        const messages = interceptors?.requests(requests) ?? requests;
        return () => getHandler<ClientStream<Request, Response>>(endpoint)(messages as never, call);
      }),
    answerServerStream: (endpoint, request, call) =>
      stream(call, async (interceptors) => {
        await interceptors?.single("request", request);
        return () => getHandler<ServerStream<Request, Response>>(endpoint)(request, call);
      }),
    answerBidi: (endpoint, requests, call) =>
      stream(call, (interceptors) => {
        const messages = interceptors?.requests(requests) ?? requests;
        return () => getHandler<Bidi<Request, Response>>(endpoint)(messages as never, call);
      }),
    converse(endpoint, call) {
      const handle = unwrapAnswerEach(endpoint.handler);
      if (handle === undefined) return undefined;
      return createConversation(
        (request) => handle(request, call),
        () => guard(call),
        CallInterceptors.open(factories, call),
      );
    },
    admit,
    refuseUnknown: unimplemented,
    refusalOf,
  };
}

/** Creates a conversation whose messages pass through the interceptors. */
function createConversation(
  handle: (request: unknown) => unknown,
  admit: Conversation["admit"],
  interceptors: CallInterceptors | undefined,
): Conversation {
  const answer = (request: unknown) => {
    const response = handle(request);
    const shouldForward = interceptors?.response(response) ?? true;
    return after(shouldForward, (isForwarded) => (isForwarded ? response : undefined));
  };
  return {
    admit,
    answer: (request) =>
      after(interceptors?.request(request) ?? true, (isForwarded) =>
        isForwarded ? answer(request) : undefined,
      ),
    end: (error) => interceptors?.end(error),
  };
}

/**
 * Creates the wrappers that run interceptors, then guards, around a handler and convert its errors.
 */
function createPipeline({ interceptors: factories = [], guards = [], onFault }: RouterOptions) {
  const refusalOf: Router["refusalOf"] = (thrown, call) => {
    // The handler rethrew the abort reason, so the client has disconnected.
    if (call.signal.aborted && thrown === call.signal.reason) return canceled();
    if (!isExpected(thrown)) onFault(thrown, call);
    return toRpcError(thrown);
  };
  const admittedCalls = new WeakSet<Call>();
  const guard = (call: Call) => (admittedCalls.has(call) ? undefined : runGuards(guards, call, 0));
  const admit: Router["admit"] = (call) => {
    admittedCalls.add(call);
    return runGuards(guards, call, 0);
  };
  const single = async <T>(
    call: Call,
    interceptors: CallInterceptors | undefined,
    prepare: PrepareHandler<Promise<T> | T>,
  ): Promise<T> => {
    try {
      const runHandler = await prepare(interceptors);
      await guard(call);
      const response = await runHandler();
      if (interceptors === undefined) return response;
      return await interceptors.respond(response);
    } catch (thrown) {
      const error = refusalOf(thrown, call);
      interceptors?.end(error);
      throw error;
    }
  };
  async function* stream<T>(
    call: Call,
    prepare: PrepareHandler<AsyncIterable<T>>,
  ): AsyncIterable<T> {
    const interceptors = CallInterceptors.open(factories, call);
    let isComplete = false;
    let failure: RpcError | undefined;
    try {
      const run = await prepare(interceptors);
      await guard(call);
      yield* interceptors === undefined ? run() : interceptors.responses(run());
      // A handler may return normally after its client disconnects. Report that to interceptors as
      // a cancellation.
      isComplete = interceptors !== undefined && !call.signal.aborted;
    } catch (thrown) {
      failure = refusalOf(thrown, call);
      throw failure;
    } finally {
      interceptors?.end(isComplete ? undefined : (failure ?? canceled()));
    }
  }
  return { single, stream, refusalOf, admit, guard };
}

/** Runs the guards from index `from`, synchronously until one returns a promise. */
function runGuards(guards: readonly Guard[], call: Call, from: number): Promise<void> | undefined {
  for (let at = from; at < guards.length; at += 1) {
    const guardResult = guards[at]?.(call);
    if (guardResult instanceof Promise)
      return guardResult.then(() => runGuards(guards, call, at + 1));
  }
  return undefined;
}

/** Mirrors: grpc-go server.handleStream. */
function refuseUnknown(services: ReadonlySet<string>, path: string): RpcError {
  const name = path.startsWith("/") ? path.slice(1) : path;
  const slash = name.lastIndexOf("/");
  if (slash < 0) return new RpcError("UNIMPLEMENTED", `malformed method name: ${goQuote(path)}`);
  const [service, method] = [name.slice(0, slash), name.slice(slash + 1)];
  if (!services.has(service)) return new RpcError("UNIMPLEMENTED", `unknown service ${service}`);
  return new RpcError("UNIMPLEMENTED", `unknown method ${method} for service ${service}`);
}
