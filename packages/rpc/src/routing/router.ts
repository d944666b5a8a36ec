import { goQuote } from "@leaderlab/golang";
import type { MethodTypes } from "@leaderlab/proto";
import { after } from "./after.ts";
import type { ApiView } from "./api-view.ts";
import { type Conversation, eachOf } from "./conversation.ts";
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

/** Runs before a call's handler, on every listener alike; throws to refuse the call. */
export type Guard = (call: Call) => void | Promise<void>;

export interface RouterOptions {
  readonly implementations: readonly Implementation[];
  readonly view?: ApiView;
  /** In this order; the first that throws decides. */
  readonly guards?: readonly Guard[];
  /** The outermost first; all of them are outside the guards. */
  readonly interceptors?: readonly CreateInterceptor[];
  /** @deprecated Use `guards`. */
  readonly gates?: readonly Guard[];
  /** @deprecated Use `interceptors`. */
  readonly taps?: readonly CreateInterceptor[];
  /** Called with unexpected errors: the client only sees INTERNAL. */
  readonly onFault: (error: unknown, call: Call) => void;
}

/** Finds the handler for a method's path and calls it after the guards; shared by all listeners. */
export interface Router {
  readonly endpoints: readonly Endpoint[];
  readonly view?: ApiView | undefined;
  /**
   * Returns the response directly when neither guards, interceptors nor the handler wait, else a promise; it throws or
   * rejects. Every failure of this and the methods below is an RpcError.
   */
  answerUnary(endpoint: Endpoint, request: unknown, call: Call): unknown;
  answerServerStream(endpoint: Endpoint, request: unknown, call: Call): AsyncIterable<unknown>;
  answerClientStream(endpoint: Endpoint, requests: Requests, call: Call): Promise<unknown>;
  answerBidi(endpoint: Endpoint, requests: Requests, call: Call): AsyncIterable<unknown>;
  /** Begins a call whose handler comes from `answerEach`; undefined for others, which `answerBidi` answers. */
  converse(endpoint: Endpoint, call: Call): Conversation | undefined;
  /**
   * Runs the guards before there is a request; the call itself does not run them again. Throws or rejects when they
   * refuse.
   */
  admit(call: Call): void | Promise<void>;
  /** The error for an unknown path, with grpc-go's text. */
  refuseUnknown(path: string): RpcError;
  /** Converts anything that was thrown during a call to the error for the client; unexpected ones go to `onFault`. */
  refusalOf(thrown: unknown, call: Call): RpcError;
}

type Requests = AsyncIterable<unknown>;
type Request = MethodTypes["request"];
type Response = MethodTypes["responseInput"];
/** Passes the request through the interceptors, then returns the work to do after the guards. */
type Answer<T> = (interceptors: CallInterceptors | undefined) => (() => T) | Promise<() => T>;

/** A router over these implementations. A service or path must not be given twice. */
export function createRouter(given: RouterOptions): Router {
  const { gates, taps, guards = gates, interceptors = taps } = given;
  const options = { ...given, ...(guards && { guards }), ...(interceptors && { interceptors }) };
  const { implementations } = options;
  const endpoints = implementations.flatMap((implementation) => implementation.endpoints);
  const services = new Set(implementations.map((implementation) => implementation.service));
  const { single, stream, refusalOf, admit, pass } = createGuards(options);
  const refuse = (path: string) => refuseUnknown(services, path);
  const handlerOf = <H>(endpoint: Endpoint): H => {
    if (endpoint.handler === undefined) throw refuse(endpoint.method.path);
    return endpoint.handler as H;
  };
  const { interceptors: openers = [] } = options;

  return {
    endpoints,
    view: given.view,
    answerUnary(endpoint, request, call) {
      const interceptors = CallInterceptors.open(openers, call);
      const fail = (thrown: unknown): never => {
        const error = refusalOf(thrown, call);
        interceptors?.end(error);
        throw error;
      };
      try {
        const asked = interceptors?.single("request", request);
        const passed = after(asked, () => pass(call));
        const response = after(passed, () =>
          handlerOf<Unary<Request, Response>>(endpoint)(request, call),
        );
        const reported =
          interceptors === undefined
            ? response
            : after(response, (one) => interceptors.answer(one));
        return reported instanceof Promise ? reported.catch(fail) : reported;
      } catch (thrown) {
        return fail(thrown);
      }
    },
    answerClientStream: (endpoint, requests, call) =>
      single(call, CallInterceptors.open(openers, call), (interceptors) => {
        const seen = interceptors?.requests(requests) ?? requests;
        return () => handlerOf<ClientStream<Request, Response>>(endpoint)(seen as never, call);
      }),
    answerServerStream: (endpoint, request, call) =>
      stream(call, async (interceptors) => {
        await interceptors?.single("request", request);
        return () => handlerOf<ServerStream<Request, Response>>(endpoint)(request, call);
      }),
    answerBidi: (endpoint, requests, call) =>
      stream(call, (interceptors) => {
        const seen = interceptors?.requests(requests) ?? requests;
        return () => handlerOf<Bidi<Request, Response>>(endpoint)(seen as never, call);
      }),
    converse(endpoint, call) {
      const each = eachOf(endpoint.handler);
      if (each === undefined) return undefined;
      const opened = CallInterceptors.open(openers, call);
      return intercepted(
        (request) => each(request, call),
        () => pass(call),
        opened,
      );
    },
    admit,
    refuseUnknown: refuse,
    refusalOf,
  };
}

/** A conversation whose messages pass through the interceptors. */
function intercepted(
  each: (request: unknown) => unknown,
  admit: Conversation["admit"],
  interceptors: CallInterceptors | undefined,
): Conversation {
  const answer = (request: unknown) => {
    const response = each(request);
    const passes = interceptors?.response(response) ?? true;
    return after(passes, (isPassed) => (isPassed ? response : undefined));
  };
  return {
    admit,
    answer: (request) =>
      after(interceptors?.request(request) ?? true, (isPassed) =>
        isPassed ? answer(request) : undefined,
      ),
    end: (refusal) => interceptors?.end(refusal),
  };
}

/** Wraps every call's work: interceptors, inside them guards, and the conversion of errors. */
function createGuards({ interceptors: openers = [], guards = [], onFault }: RouterOptions) {
  const refusalOf: Router["refusalOf"] = (thrown, call) => {
    // A handler rethrows why it was aborted: its client is gone.
    if (call.signal.aborted && thrown === call.signal.reason) return canceled();
    if (!isExpected(thrown)) onFault(thrown, call);
    return toRpcError(thrown);
  };
  const admitted = new WeakSet<Call>();
  const pass = (call: Call) => (admitted.has(call) ? undefined : passGuards(guards, call, 0));
  const admit: Router["admit"] = (call) => {
    admitted.add(call);
    return passGuards(guards, call, 0);
  };
  const single = async <T>(
    call: Call,
    interceptors: CallInterceptors | undefined,
    answer: Answer<Promise<T> | T>,
  ): Promise<T> => {
    try {
      const work = await answer(interceptors);
      await pass(call);
      const response = await work();
      if (interceptors === undefined) return response;
      return await interceptors.answer(response);
    } catch (thrown) {
      const error = refusalOf(thrown, call);
      interceptors?.end(error);
      throw error;
    }
  };
  async function* stream<T>(call: Call, answer: Answer<AsyncIterable<T>>): AsyncIterable<T> {
    const interceptors = CallInterceptors.open(openers, call);
    let outcome: RpcError | undefined = canceled();
    try {
      const open = await answer(interceptors);
      await pass(call);
      yield* interceptors === undefined ? open() : interceptors.responses(open());
      // A handler may end normally when its client is gone; for observers the call was cancelled.
      if (interceptors === undefined || !call.signal.aborted) outcome = undefined;
    } catch (thrown) {
      outcome = refusalOf(thrown, call);
      throw outcome;
    } finally {
      interceptors?.end(outcome);
    }
  }
  return { single, stream, refusalOf, admit, pass };
}

/** Runs the guards from this one on, and waits only for one that returns a promise. */
function passGuards(guards: readonly Guard[], call: Call, from: number): Promise<void> | undefined {
  for (let at = from; at < guards.length; at += 1) {
    const passed = guards[at]?.(call);
    if (passed instanceof Promise) return passed.then(() => passGuards(guards, call, at + 1));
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
