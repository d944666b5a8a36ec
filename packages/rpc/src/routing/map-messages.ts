import { after } from "./after.ts";
import type { Call, Endpoint } from "./handler.ts";

/** Replaces the messages of one call. Each function returns a message or a promise of one, or throws to end the call. */
export interface MessageMapper {
  readonly request?: (message: unknown) => unknown;
  readonly response?: (message: unknown) => unknown;
}

type AnyHandler = (input: unknown, call: Call) => unknown;
type Messages = AsyncIterable<unknown>;

/**
 * The endpoint with a mapper around its handler. Unlike an interceptor, a mapper runs after the guards and can change
 * messages. `open` is called at the start of each call.
 */
export function mapMessages(endpoint: Endpoint, open: (call: Call) => MessageMapper): Endpoint {
  const inner = endpoint.handler as AnyHandler | undefined;
  if (inner === undefined) return endpoint;
  const { kind } = endpoint.method;
  const hasManyRequests = kind === "bidi" || kind === "clientStream";
  const hasManyResponses = kind === "bidi" || kind === "serverStream";
  const handler: AnyHandler = (input, call) => {
    const { request = unchanged, response = unchanged } = open(call);
    const mapped = hasManyRequests ? mapEach(input, request) : request(input);
    const output = after(mapped, (ready) => inner(ready, call));
    return hasManyResponses ? mapEach(output, response) : after(output, response);
  };
  return { ...endpoint, handler: handler as Endpoint["handler"] };
}

function unchanged(message: unknown): unknown {
  return message;
}

async function* mapEach(messages: unknown, map: (message: unknown) => unknown): Messages {
  for await (const message of (await messages) as Messages) yield map(message);
}
