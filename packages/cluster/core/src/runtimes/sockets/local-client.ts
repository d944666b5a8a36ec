/** The lab's own calls to a node in this process. They skip TLS, which costs more than most calls. */
import { abortable, type Clock, untilResumed } from "@leaderlab/clock";
import type { MethodDefinition } from "@leaderlab/proto";
import { type Call, type Router, RpcError } from "@leaderlab/rpc";
import type { CallSettings, RpcClient } from "@leaderlab/rpc/client";

/** Answers local calls for one process of a node. */
export class LocalServer {
  readonly #router: Router;
  readonly #clock: Clock;
  readonly #calls = new Set<AbortController>();

  constructor(router: Router, clock: Clock) {
    this.#router = router;
    this.#clock = clock;
  }

  /** Yields a call's encoded responses. Like a socket, it hangs while the process is paused. */
  async *answer(
    path: string,
    body: Uint8Array,
    metadata: NonNullable<CallSettings["metadata"]>,
    controller: AbortController,
  ): AsyncGenerator<Uint8Array> {
    const { signal } = controller;
    this.#calls.add(controller);
    const responses = this.#route(path, body, metadata, signal);
    try {
      for (;;) {
        await untilResumed(this.#clock, signal);
        const next = responses.next().finally(() => untilResumed(this.#clock, signal));
        const { done, value } = await abortable(next, signal);
        if (done) return;
        yield value;
      }
    } finally {
      this.#calls.delete(controller);
      responses.return(undefined).catch(() => {});
    }
  }

  close(): void {
    for (const call of this.#calls) call.abort(new RpcError("UNAVAILABLE", "Connection dropped"));
  }

  async *#route(
    path: string,
    body: Uint8Array,
    metadata: NonNullable<CallSettings["metadata"]>,
    signal: AbortSignal,
  ): AsyncGenerator<Uint8Array> {
    const router = this.#router;
    const endpoint = router.endpoints.find(({ method }) => method.path === path);
    if (endpoint === undefined) throw router.refuseUnknown(path);
    const { method } = endpoint;
    const call: Call = {
      method,
      transport: "grpc",
      peer: "127.0.0.1:0",
      signal,
      metadata: (key) => (metadata[key] === undefined ? [] : [metadata[key]]),
    };
    const request = method.decodeRequest(Buffer.from(body));
    const responses =
      method.kind === "unary"
        ? [await router.answerUnary(endpoint, request, call)]
        : router.answerServerStream(endpoint, request, call);
    for await (const response of responses) yield method.encodeResponse(response as object);
  }
}

/** Shared by all calls, because capturing a stack trace is slow. */
const canceledError = new RpcError("CANCELLED", "Cancelled on client");

/** Creates a client for whichever process is running. It has no deadlines and no client streams. */
export function createLocalClient(getServer: () => LocalServer | undefined): RpcClient {
  const cancels = new Set<() => void>();
  async function* open(
    method: Pick<MethodDefinition, "path" | "encodeRequest">,
    request: unknown,
    { metadata = {}, signal }: CallSettings = {},
  ): AsyncGenerator<Uint8Array> {
    const server = getServer();
    if (server === undefined) throw new RpcError("UNAVAILABLE", "No connection established");
    if (signal?.aborted) throw canceledError;
    const controller = new AbortController();
    const cancel = () => controller.abort(canceledError);
    cancels.add(cancel);
    signal?.addEventListener("abort", cancel);
    try {
      yield* server.answer(
        method.path,
        method.encodeRequest(request as object),
        metadata,
        controller,
      );
    } finally {
      cancels.delete(cancel);
      signal?.removeEventListener("abort", cancel);
      cancel();
    }
  }
  return {
    async unary(method, request, settings) {
      for await (const body of open(method, request, settings))
        return method.decodeResponse(Buffer.from(body));
      throw new RpcError("INTERNAL", "the call ended without a response");
    },
    async *serverStream(method, request, settings) {
      for await (const body of open(method, request, settings))
        yield method.decodeResponse(Buffer.from(body));
    },
    bidi(method) {
      throw new RpcError("UNIMPLEMENTED", `${method.path} needs a socket`);
    },
    close() {
      for (const cancel of cancels) cancel();
    },
  };
}
