import { abortable } from "@leaderlab/clock";
import {
  type Call,
  type CreateInterceptor,
  type Endpoint,
  type Interceptor,
  type MessageOutcome,
  type RpcError,
  toRpcError,
  untilAborted,
} from "@leaderlab/rpc";
import type { StateHub } from "../state/state-hub.ts";
import { isAppCall } from "./metadata-keys.ts";

/**
 * Decides which parts of one of the app's calls arrive, on any transport. Unlike an interceptor, it
 * can also drop an error or the end of a stream. The call then hangs until its connection closes.
 */
export interface CallHook extends Pick<Interceptor, "request" | "end"> {
  /** The states that the State service reports to this call, in place of the node's own. */
  readonly stateHub?: StateHub | undefined;
  /** Ends the call with its reason, an `RpcError`, without waiting for the handler. */
  readonly signal?: AbortSignal | undefined;
  /** Called when the call is about to take effect. To prevent that, it aborts `signal`. */
  start?(): void;
  /** To replace a response with an error, it aborts `signal` and returns "lose". So does `status`. */
  response(message: unknown): MessageOutcome;
  /** Called when the handler throws, or its stream ends. */
  status(error: RpcError | undefined): MessageOutcome;
}

/** Creates the hook for a call, or returns undefined to leave the call alone. */
export type CreateCallHook = (call: Call) => CallHook | undefined;

type AnyHandler = (request: unknown, call: Call) => unknown;

/**
 * Attaches hooks to a router. A hook is the first to see a request and the first to see a response,
 * so the node's records contain only the messages that were not lost.
 */
export class CallHooks {
  readonly #create: CreateCallHook;
  readonly #hooks = new WeakMap<Call, CallHook>();

  constructor(create: CreateCallHook) {
    this.#create = create;
  }

  /** This must be the router's outermost interceptor. */
  readonly interceptor: CreateInterceptor = (call) => {
    const hook = isAppCall(call) ? this.#create(call) : undefined;
    if (hook === undefined) return undefined;
    this.#hooks.set(call, hook);
    return {
      request: (message) => hook.request?.(message) ?? "pass",
      end: (error) => hook.end?.(error),
    };
  };

  /** Returns the states that a call sees, if they are not the node's own. */
  findStateHub(call: Call): StateHub | undefined {
    return this.#hooks.get(call)?.stateHub;
  }

  /** Returns an endpoint whose responses and status pass through the call's hook. */
  wrap(endpoint: Endpoint): Endpoint {
    const { kind } = endpoint.method;
    const handler = endpoint.handler as AnyHandler | undefined;
    if (handler === undefined) return endpoint;
    const run = kind === "serverStream" || kind === "bidi" ? runStream : runSingle;
    const serve: AnyHandler = (request, call) => {
      const hook = this.#hooks.get(call);
      return hook ? run(() => handler(request, call), hook, call) : handler(request, call);
    };
    return { ...endpoint, handler: serve as Endpoint["handler"] };
  }
}

async function runSingle(handle: () => unknown, hook: CallHook, call: Call): Promise<unknown> {
  let response: unknown;
  try {
    response = await abortable(Promise.resolve(start(handle, hook)), hook.signal);
  } catch (error) {
    return fail(error, hook, call);
  }
  return hook.response(response) === "pass" ? response : lose(hook, call);
}

async function* runStream(handle: () => unknown, hook: CallHook, call: Call) {
  try {
    const responses = start(handle, hook) as AsyncIterable<unknown>;
    for await (const response of hook.signal ? endOnAbort(responses, hook.signal) : responses) {
      if (hook.response(response) === "pass") yield response;
    }
  } catch (error) {
    await fail(error, hook, call);
  }
  if (hook.status(undefined) === "lose") await lose(hook, call);
}

function start(handle: () => unknown, hook: CallHook): unknown {
  hook.start?.();
  hook.signal?.throwIfAborted();
  return handle();
}

/** Withholds the end of a call, unless the hook has replaced it with an error. */
function lose(hook: CallHook, call: Call): Promise<never> {
  return hook.signal?.aborted ? fail(hook.signal.reason, hook, call) : hang(call);
}

async function* endOnAbort(responses: AsyncIterable<unknown>, signal: AbortSignal) {
  const iterator = responses[Symbol.asyncIterator]();
  try {
    for (;;) {
      const { done, value } = await abortable(iterator.next(), signal);
      if (done) return;
      yield value;
    }
  } finally {
    // A handler that is waiting closes only after its next response, so don't wait for it.
    iterator.return?.().catch(() => {});
  }
}

function fail(error: unknown, hook: CallHook, call: Call): Promise<never> {
  return hook.status(toRpcError(error)) === "pass" ? Promise.reject(error) : hang(call);
}

async function hang({ signal }: Call): Promise<never> {
  await untilAborted(signal);
  throw signal.reason;
}
