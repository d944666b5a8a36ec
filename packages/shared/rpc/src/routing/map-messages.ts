import type { Call, Endpoint } from "./handler.ts";
import { isExpected } from "./status.ts";

/**
 * Transforms the messages of one call. Each function returns a message or a promise of one, or
 * throws to fail the call.
 */
export interface MessageMapper {
  readonly request?: (message: unknown) => unknown;
  readonly response?: (message: unknown) => unknown;
  /** Transforms an error that the handler intends for the client. */
  readonly error?: (error: Error) => Promise<Error>;
}

type AnyHandler = (input: unknown, call: Call) => unknown;
type Messages = AsyncIterable<unknown>;

/**
 * Wraps an endpoint's handler in a mapper, which `createMapper` creates at the start of each call. Unlike
 * an interceptor, a mapper runs after the guards and can modify messages.
 */
export function mapMessages(
  endpoint: Endpoint,
  createMapper: (call: Call) => MessageMapper | Promise<MessageMapper>,
): Endpoint {
  const innerHandler = endpoint.handler as AnyHandler | undefined;
  if (innerHandler === undefined) return endpoint;
  const { kind } = endpoint.method;
  const streamsRequests = kind === "bidi" || kind === "clientStream";
  const streamsResponses = kind === "bidi" || kind === "serverStream";
  /** Maps the request, and returns functions that run the handler and map its response or error. */
  const prepare = async (input: unknown, call: Call) => {
    const { request = identity, response = identity, error = identity } = await createMapper(call);
    const mapped = streamsRequests ? mapEach(input as Messages, request) : await request(input);
    const fail = async (thrown: unknown): Promise<never> => {
      throw isExpected(thrown) ? await error(thrown as Error) : thrown;
    };
    return { run: async () => innerHandler(mapped, call), response, fail };
  };
  async function singleResponseHandler(input: unknown, call: Call): Promise<unknown> {
    const { run, response, fail } = await prepare(input, call);
    return run().then(response, fail);
  }
  async function* streamingHandler(input: unknown, call: Call): Messages {
    const { run, response, fail } = await prepare(input, call);
    try {
      yield* mapEach((await run()) as Messages, response);
    } catch (thrown) {
      await fail(thrown);
    }
  }
  return {
    ...endpoint,
    handler: (streamsResponses ? streamingHandler : singleResponseHandler) as Endpoint["handler"],
  };
}

function identity(message: unknown): unknown {
  return message;
}

async function* mapEach(messages: Messages, map: (message: unknown) => unknown): Messages {
  for await (const message of messages) yield map(message);
}
