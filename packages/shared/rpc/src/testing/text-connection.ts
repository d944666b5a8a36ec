import assert from "node:assert/strict";
import type { OutgoingHttpHeaders } from "node:http2";
import { createVirtualClock } from "@leaderlab/clock";
import { createGrpcListener, type GrpcListenerOptions } from "../grpc/grpc-listener.ts";
import { type Call, type Handlers, implement } from "../routing/handler.ts";
import { createRouter, type RouterOptions } from "../routing/router.ts";
import { clientPreface, FrameClient, headersFrame, word } from "./frame-client.ts";
import { echoes, type TextMethods, texts } from "./text-service.ts";

interface TextServerOptions extends GrpcListenerOptions {
  readonly handlers?: Handlers<TextMethods>;
  readonly router?: Partial<RouterOptions>;
}

/**
 * Starts a gRPC listener for the `texts` service and connects one client. If `http` is set, the
 * connection is marked as encrypted so that the listener treats it as TLS.
 */
export async function connectToTexts({ handlers, router, ...options }: TextServerOptions = {}) {
  const clock = createVirtualClock();
  const calls: Call[] = [];
  /** The status of each call, as interceptors see it. */
  const ends: string[] = [];
  const observe = (call: Call) => {
    calls.push(call);
    return { end: (refusal?: { code: string }) => void ends.push(refusal?.code ?? "OK") };
  };
  const listener = createGrpcListener(
    createRouter({
      implementations: [implement<TextMethods>(texts, { ...echoes, ...handlers })],
      onFault: (error) => assert.fail(String(error)),
      ...router,
      interceptors: [observe, ...(router?.interceptors ?? [])],
    }),
    { clock, ...options },
  );
  const client = new FrameClient();
  if (options.http !== undefined) Object.assign(client.socket, { encrypted: true });
  listener.accept(client.socket);
  const greeting = await client.send(clientPreface);
  return { clock, calls, ends, listener, client, greeting };
}

/** Builds the HEADERS frame that starts a call. */
export function begin(stream: number, method: string, headers: OutgoingHttpHeaders = {}): Buffer {
  return headersFrame(stream, {
    ":method": "POST",
    ":scheme": "http",
    ":authority": "lab",
    ":path": `/test.Texts/${method}`,
    "content-type": "application/grpc",
    ...headers,
  });
}

/** Encodes strings as uncompressed gRPC messages. */
export function messages(...list: readonly string[]): Buffer {
  return Buffer.concat(
    list.flatMap((text) => [Buffer.alloc(1), word(text.length), Buffer.from(text)]),
  );
}
