import { RpcError } from "../routing/status.ts";
import { encodeInBatches } from "./encode-in-batches.ts";
import type { Exchange } from "./grpc-exchange.ts";

/**
 * Serves a unary call. The handler runs only after the rest of the socket read has been processed.
 * This imitates a Go server, which handles calls concurrently, so that a watch created in the same
 * packet as a put sees that put.
 */
export function serveUnary(exchange: Exchange): void {
  const { stream, reader, reply, maxPreAuthBytes = Number.POSITIVE_INFINITY } = exchange;
  let isDispatched = false;
  let hasRunGuards = false;
  stream.read({
    data(chunk) {
      if (isDispatched) return;
      reader.push(chunk);
      if (reader.isReady) {
        isDispatched = true;
        if (stream.isOnlyStreamInRead && pending.length === 0) dispatch(exchange);
        else enqueue(exchange);
      } else if (!hasRunGuards && reader.bufferedBytes > maxPreAuthBytes) {
        hasRunGuards = true;
        void runGuards(exchange);
      }
    },
    end() {
      if (isDispatched) return;
      isDispatched = true;
      reply.finish(new RpcError("UNKNOWN", reader.hasPartialMessage ? "unexpected EOF" : "EOF"));
    },
  });
}

/** Pauses the stream while the guards run, and fails the call if one rejects it. Never rejects. */
async function runGuards({ stream, router, call, reply }: Exchange): Promise<void> {
  stream.pause();
  try {
    await router.admit(call);
    stream.resume();
  } catch (thrown) {
    reply.finish(router.refusalOf(thrown, call));
    stream.discard();
  }
}

/** Requests that completed in this event loop iteration, in arrival order. */
let pending: Exchange[] = [];

function enqueue(exchange: Exchange): void {
  if (pending.push(exchange) === 1) setImmediate(flushPending);
}

function flushPending(): void {
  const exchanges = pending;
  pending = [];
  for (const exchange of exchanges) dispatch(exchange);
}

function dispatch(exchange: Exchange): void {
  const { router, endpoint, call, reader, reply } = exchange;
  try {
    const request = decode(exchange, reader.next() as Buffer);
    const response = router.answerUnary(endpoint, request, call);
    if (response instanceof Promise) void respondAsync(exchange, response);
    else reply.sendUnary(endpoint.method.encodeResponse(response as never));
  } catch (thrown) {
    reply.finish(router.refusalOf(thrown, call));
  }
}

function decode({ endpoint }: Exchange, message: Buffer): unknown {
  try {
    return endpoint.method.decodeRequest(message);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new RpcError("INTERNAL", `grpc: error unmarshalling request: ${reason}`);
  }
}

/** Waits for an asynchronous handler, up to the call's deadline. Never rejects. */
async function respondAsync(exchange: Exchange, response: Promise<unknown>): Promise<void> {
  const { router, endpoint, call, reply } = exchange;
  const deadline = exchange.startDeadline();
  try {
    reply.sendUnary(
      await encodeInBatches(endpoint.method.encodeResponse, (await response) as object),
    );
  } catch (thrown) {
    reply.finish(router.refusalOf(thrown, call));
  } finally {
    deadline?.cancel();
  }
}
