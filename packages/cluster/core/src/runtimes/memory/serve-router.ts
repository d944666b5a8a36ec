import { type Call, type Endpoint, type Router, RpcError } from "@leaderlab/rpc";
import type { ConnectionEnd } from "./memory-connection.ts";
import type { RpcReply, RpcRequest } from "./rpc-messages.ts";

/** Serves a router over one in-memory connection, as the gRPC listener does over a socket. */
export class ServedConnection {
  readonly #router: Router;
  readonly #endpoint: ConnectionEnd;
  readonly #calls = new Map<number, AbortController>();
  readonly #onClosed: (connection: ServedConnection) => void;

  constructor(
    router: Router,
    endpoint: ConnectionEnd,
    onClosed: (closed: ServedConnection) => void,
  ) {
    this.#router = router;
    this.#endpoint = endpoint;
    this.#onClosed = onClosed;
    endpoint.onMessage = (message) => this.#onRequest(message as RpcRequest);
    endpoint.onClose = () => this.close();
  }

  /** Closes the connection and cancels its calls. */
  close(): void {
    this.#endpoint.close();
    for (const call of this.#calls.values()) call.abort(new Error("the client is gone"));
    this.#calls.clear();
    this.#onClosed(this);
  }

  #onRequest(request: RpcRequest): void {
    if ("cancel" in request) {
      this.#calls.get(request.call)?.abort(new Error("the client gave up"));
      return;
    }
    void this.#handleCall(request);
  }

  async #handleCall(request: Exclude<RpcRequest, { cancel: true }>): Promise<void> {
    const { call: id, path, body } = request;
    const controller = new AbortController();
    this.#calls.set(id, controller);
    try {
      const endpoint = this.#router.endpoints.find(({ method }) => method.path === path);
      if (endpoint === undefined) throw this.#router.refuseUnknown(path);
      const call = this.#createCall(endpoint, request, controller.signal);
      const { method } = endpoint;
      const message = method.decodeRequest(Buffer.from(body));
      if (method.kind === "bidi" || method.kind === "clientStream") {
        throw new RpcError("UNIMPLEMENTED", `${path} is not served over memory`);
      }
      if (method.kind === "serverStream") {
        for await (const response of this.#router.answerServerStream(endpoint, message, call)) {
          this.#send({ call: id, body: method.encodeResponse(response as object) });
        }
      } else {
        const response = await this.#router.answerUnary(endpoint, message, call);
        this.#send({ call: id, body: method.encodeResponse(response as object) });
      }
      this.#send({ call: id, end: true });
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      this.#send({ call: id, refused: { code: error.code, text: error.message } });
    } finally {
      this.#calls.delete(id);
    }
  }

  #createCall(
    { method }: Endpoint,
    { metadata }: Exclude<RpcRequest, { cancel: true }>,
    signal: AbortSignal,
  ): Call {
    return {
      method,
      transport: "grpc",
      peer: `${this.#endpoint.peer}:0`,
      signal,
      metadata: (key) => {
        const value = metadata[key];
        return value === undefined ? [] : [value];
      },
    };
  }

  #send(reply: RpcReply): void {
    this.#endpoint.send(reply);
  }
}
