import type { Clock } from "@leaderlab/clock";
import * as lnd from "@leaderlab/proto/lnd";
import type { ProxyEndpoint, ProxyEndpoints } from "./proxy-endpoints.ts";
import { grpcClient, openRest, type Protocol } from "./requests.ts";

/** A streaming call that is being monitored. */
export interface OpenStream {
  /** The method and protocol, such as `SubscribeState over gRPC`. */
  readonly name: string;
  readonly protocol: Protocol;
  readonly messageCount: number;
  readonly endedMs: number | undefined;
  readonly closeReason: string;
  close(): void;
}

/** Opens every kind of stream that lnd's clients use, on each protocol that the proxy serves. */
export function openStreams({ grpc, rest }: ProxyEndpoints, clock: Clock): readonly OpenStream[] {
  const { SubscribeState } = lnd.state.methods;
  const { SubscribeInvoices } = lnd.lightning.methods;
  const streams: OpenStream[] = [];
  if (grpc !== undefined) {
    streams.push(
      monitor("SubscribeState over gRPC", "grpc", clock, (signal) =>
        grpcMessages(grpc, (client) => client.serverStream(SubscribeState, {}, { signal })),
      ),
      monitor("SubscribeInvoices over gRPC", "grpc", clock, (signal) =>
        grpcMessages(grpc, (client) => client.serverStream(SubscribeInvoices, {}, { signal })),
      ),
    );
  }
  if (rest !== undefined) {
    streams.push(
      monitor("GET /v1/state/subscribe", "rest", clock, (signal) =>
        restChunks(rest, false, signal),
      ),
      monitor("WebSocket /v1/state/subscribe", "rest", clock, (signal) =>
        restChunks(rest, true, signal),
      ),
    );
  }
  return streams;
}

function monitor(
  name: string,
  protocol: Protocol,
  clock: Clock,
  open: (signal: AbortSignal) => AsyncIterable<unknown>,
): OpenStream {
  const closeController = new AbortController();
  const stream = {
    name,
    protocol,
    messageCount: 0,
    endedMs: undefined as number | undefined,
    closeReason: "",
    close: () => closeController.abort(),
  };
  const run = async () => {
    for await (const _chunk of open(closeController.signal)) stream.messageCount += 1;
  };
  void run()
    .then(
      () => "ended",
      (error: Error) => error.message,
    )
    .then((closeReason) => {
      if (closeController.signal.aborted) return;
      stream.endedMs = clock.now();
      stream.closeReason = closeReason;
    });
  return stream;
}

async function* grpcMessages(
  endpoint: ProxyEndpoint,
  open: (client: ReturnType<typeof grpcClient>) => AsyncIterable<unknown>,
): AsyncIterable<unknown> {
  const client = grpcClient(endpoint);
  try {
    yield* open(client);
  } finally {
    client.close();
  }
}

async function* restChunks(endpoint: ProxyEndpoint, isWebSocket: boolean, signal: AbortSignal) {
  const path = "/v1/state/subscribe";
  const headers = {
    Connection: "Upgrade",
    Upgrade: "websocket",
    "Sec-WebSocket-Version": "13",
    "Sec-WebSocket-Key": "bGVhZGVybGFiIG5vbmNlIQ==",
  };
  const response = await (isWebSocket
    ? openRest(endpoint, `${path}?method=GET`, signal, headers)
    : openRest(endpoint, path, signal));
  const status = response.statusCode ?? 0;
  if (status !== 200 && status !== 101) throw new Error(`refused with status ${status}`);
  yield* response;
}
