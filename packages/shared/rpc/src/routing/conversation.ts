import type { Bidi, Call } from "./handler.ts";
import type { RpcError } from "./status.ts";

/** Synchronously returns the response to one request of a stream. */
export type EachRequest<Request, Response> = (request: Request, call: Call) => Response;

/** A bidirectional call in which each request gets exactly one response, such as LeaseKeepAlive. */
export interface Conversation {
  /**
   * Runs the guards, and returns a promise if one is asynchronous. Throws or rejects if a guard
   * rejects the call.
   */
  admit(): Promise<void> | undefined;
  /**
   * Handles a request and returns its response, or undefined if an interceptor dropped either of
   * them. Returns a promise only if an interceptor is asynchronous.
   */
  answer(request: unknown): unknown;
  /** Ends the call with the error that the client sees, if any. */
  end(error: RpcError | undefined): void;
}

const eachRequest = Symbol("eachRequest");

/**
 * Creates a bidirectional handler with one response per request. The gRPC listener calls `answer`
 * directly, because on a busy server async iterators would cost more than the work itself.
 */
export function answerEach<Request, Response>(
  answer: EachRequest<Request, Response>,
): Bidi<Request, Response> {
  async function* handler(requests: AsyncIterable<Request>, call: Call) {
    for await (const request of requests) yield answer(request, call);
  }
  return Object.assign(handler, { [eachRequest]: answer });
}

/** Returns the function that was passed to `answerEach`, or undefined for any other handler. */
export function unwrapAnswerEach(handler: unknown): EachRequest<unknown, unknown> | undefined {
  return (handler as { [eachRequest]?: EachRequest<unknown, unknown> } | undefined)?.[eachRequest];
}
