import { RpcError } from "../routing/status.ts";
import type { Exchange } from "./grpc-exchange.ts";
import { servePerRequest } from "./grpc-per-request.ts";
import { RequestStream } from "./request-stream.ts";

/** Serves a client-streaming, server-streaming or bidirectional call. */
export function serveStreaming(exchange: Exchange): void {
  const { router, endpoint, call } = exchange;
  const conversation = router.converse(endpoint, call);
  if (conversation !== undefined) servePerRequest(exchange, conversation);
  else serveIterated(exchange);
}

/** Serves a call whose handler consumes or produces an async iterable. */
function serveIterated(exchange: Exchange): void {
  const { router, endpoint, call } = exchange;
  const requests = new RequestStream(exchange);
  const deadline = exchange.startDeadline();
  const responses = {
    bidi: () => router.answerBidi(endpoint, requests, call),
    clientStream: () => singleResponse(router.answerClientStream(endpoint, requests, call)),
    serverStream: () => serverStreamResponses(exchange, requests),
    unary: () => emptyStream(),
  }[endpoint.method.kind]();
  void sendAll(exchange, responses).finally(() => {
    deadline?.cancel();
    requests.end();
  });
}

async function* emptyStream(): AsyncIterable<unknown> {}

async function* singleResponse(response: Promise<unknown>): AsyncIterable<unknown> {
  yield await response;
}

/** Reads exactly one request, then yields the responses. Mirrors: grpc-go serverStream.RecvMsg. */
async function* serverStreamResponses(
  { router, endpoint, call, maxPreAuthBytes }: Exchange,
  requests: RequestStream,
): AsyncIterable<unknown> {
  const cardinalityError = (description: string) =>
    new RpcError(
      "INTERNAL",
      `cardinality violation: received ${description} non-client-streaming RPC`,
    );
  if (maxPreAuthBytes !== undefined) await router.admit(call);
  const first = await requests.next();
  if (first.done === true) throw cardinalityError("no request message from");
  const second = await requests.next();
  if (second.done !== true) throw cardinalityError("multiple request messages for");
  yield* router.answerServerStream(endpoint, first.value, call);
}

/** Sends the handler's responses, respecting backpressure. Never rejects. */
async function sendAll(
  { router, endpoint, call, reply }: Exchange,
  responses: AsyncIterable<unknown>,
): Promise<void> {
  const { encodeResponse } = endpoint.method;
  try {
    for await (const response of responses) {
      if (reply.isFinished) break;
      const encoded = encodeResponse(response as never);
      if (!reply.send(encoded)) await reply.drained();
    }
    reply.finish(undefined);
  } catch (thrown) {
    reply.finish(router.refusalOf(thrown, call));
  }
}
