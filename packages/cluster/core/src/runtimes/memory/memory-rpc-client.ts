import type { MethodDefinition } from "@leaderlab/proto";
import { RpcError, type StatusCode } from "@leaderlab/rpc";
import type { CallSettings, RpcClient } from "@leaderlab/rpc/client";
import { type ConnectionFailure, MemoryChannel } from "./memory-channel.ts";
import type { ConnectionEnd, NetworkHost } from "./memory-connection.ts";
import type { DialCallbacks } from "./memory-network.ts";
import type { RpcReply, RpcRequest } from "./rpc-messages.ts";
import { StreamInbox } from "./stream-inbox.ts";

export interface MemoryRpcClientOptions {
  readonly host: NetworkHost;
  /** Opens a connection. See `MemoryNetwork.dial`. */
  dial(callbacks: DialCallbacks): () => void;
}

/** The connection timeout of grpc-js. */
const dialTimeoutMs = 20_000;

/**
 * Creates a gRPC client for a simulated node, over an in-memory connection. Client streaming is not
 * supported.
 */
export function createMemoryRpcClient(options: MemoryRpcClientOptions): RpcClient {
  const calls = new RpcCalls(options);
  return {
    async unary(method, request, settings = {}) {
      for await (const body of calls.open(method, request as object, settings)) {
        return method.decodeResponse(Buffer.from(body));
      }
      throw new RpcError("INTERNAL", "the call ended without a response");
    },
    async *serverStream(method, request, settings = {}) {
      for await (const body of calls.open(method, request as object, settings)) {
        yield method.decodeResponse(Buffer.from(body));
      }
    },
    bidi(method) {
      throw new RpcError("UNIMPLEMENTED", `${method.path} is not served over memory`);
    },
    close: () => calls.close(),
  };
}

class RpcCalls {
  readonly #host: NetworkHost;
  readonly #channel: MemoryChannel;
  readonly #activeCalls = new Map<number, CallInbox>();
  #nextCallId = 0;

  constructor({ host, dial }: MemoryRpcClientOptions) {
    this.#host = host;
    this.#channel = new MemoryChannel({
      host,
      dial,
      dialTimeoutMs,
      onMessage: (message) => this.#onReply(message as RpcReply),
      onBroken: () => this.#failAll("UNAVAILABLE", "Connection dropped"),
    });
  }

  /** Makes a call and yields the encoded responses. Ending the iteration early cancels the call. */
  async *open(
    method: Pick<MethodDefinition, "path" | "encodeRequest">,
    request: object,
    { metadata = {}, deadline, signal }: CallSettings,
  ): AsyncGenerator<Uint8Array> {
    const call = this.#nextCallId++;
    let endpoint: ConnectionEnd | undefined;
    const inbox: CallInbox = new StreamInbox(() => {});
    const body = method.encodeRequest(request);
    const fail = (code: StatusCode, text: string) => inbox.fail(new RpcError(code, text));
    const waitingCall = this.#channel.connect({
      onOpen: (openedEndpoint) => {
        endpoint = openedEndpoint;
        this.#activeCalls.set(call, inbox);
        openedEndpoint.send({ call, path: method.path, body, metadata } satisfies RpcRequest);
      },
      onFailure: (failure) => fail(...toStatus(failure)),
    });
    const { clock } = this.#host;
    const timer =
      deadline === undefined
        ? undefined
        : clock.setTimer(deadline - clock.unixNow(), () =>
            fail("DEADLINE_EXCEEDED", "Deadline exceeded"),
          );
    const onAbort = () => fail("CANCELLED", "Cancelled on client");
    signal?.addEventListener("abort", onAbort, { once: true });
    if (signal?.aborted) onAbort();
    let isFinished = false;
    try {
      for (;;) {
        const next = await inbox.next().catch((error: unknown) => {
          isFinished = error instanceof RpcError && error.code !== "CANCELLED";
          throw error;
        });
        if (next.value === endOfStream) {
          isFinished = true;
          return;
        }
        yield next.value as Uint8Array;
      }
    } finally {
      waitingCall?.cancel();
      timer?.cancel();
      signal?.removeEventListener("abort", onAbort);
      this.#activeCalls.delete(call);
      if (!isFinished) endpoint?.send({ call, cancel: true } satisfies RpcRequest);
    }
  }

  close(): void {
    this.#channel.close();
    this.#failAll("CANCELLED", "Channel closed");
  }

  #onReply(reply: RpcReply): void {
    const inbox = this.#activeCalls.get(reply.call);
    if (inbox === undefined) return;
    if ("body" in reply) inbox.push(reply.body);
    else if ("end" in reply) inbox.push(endOfStream);
    else inbox.fail(new RpcError(reply.refused.code, reply.refused.text));
  }

  #failAll(code: StatusCode, text: string): void {
    for (const inbox of [...this.#activeCalls.values()]) inbox.fail(new RpcError(code, text));
  }
}

/** Marks the successful end of a call, after its messages. */
const endOfStream = Symbol("ended");

type CallInbox = StreamInbox<Uint8Array | typeof endOfStream>;

function toStatus(failure: ConnectionFailure): [StatusCode, string] {
  if (failure === "closed") return ["CANCELLED", "Channel closed"];
  if (failure === "dialTimeout") return ["UNAVAILABLE", "No connection within 20 s"];
  return ["UNAVAILABLE", "No connection established"];
}
