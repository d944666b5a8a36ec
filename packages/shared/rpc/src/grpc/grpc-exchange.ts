import type { Clock, Timer } from "@leaderlab/clock";
import type { CallStream } from "../http2/call-stream.ts";
import type { Endpoint } from "../routing/handler.ts";
import type { Router } from "../routing/router.ts";
import { GrpcCall } from "./grpc-call.ts";
import type { Client } from "./grpc-connection.ts";
import { GrpcReply, type ReplyStyle } from "./grpc-reply.ts";
import type { GrpcRequest } from "./grpc-request.ts";
import { deadlineExceeded } from "./grpc-timeout.ts";
import { MessageReader } from "./message-reader.ts";

/** State shared by all calls on a connection. */
export interface ConnectionContext {
  readonly router: Router;
  readonly clock: Pick<Clock, "setTimer">;
  readonly maxRequestBytes: number;
  /** See `GrpcListenerOptions.maxUngatedBytes`. */
  readonly maxPreAuthBytes?: number | undefined;
  readonly style: ReplyStyle;
  readonly client: Client;
}

export interface ExchangeOptions {
  readonly stream: CallStream;
  readonly rawHeaders: readonly string[];
  readonly request: GrpcRequest;
  readonly endpoint: Endpoint;
}

/** The state of one call: its stream, request reader and reply. */
export class Exchange {
  readonly router: Router;
  readonly endpoint: Endpoint;
  readonly stream: CallStream;
  readonly call: GrpcCall;
  readonly reader: MessageReader;
  readonly reply: GrpcReply;
  /**
   * How many request bytes may be read before the guards run. Undefined means the whole request.
   */
  readonly maxPreAuthBytes: number | undefined;
  readonly #connection: ConnectionContext;
  readonly #timeoutMs: number | undefined;

  constructor(connection: ConnectionContext, options: ExchangeOptions) {
    const { router, client, style, maxRequestBytes } = connection;
    const { endpoint, stream, request } = options;
    this.router = router;
    this.maxPreAuthBytes = connection.maxPreAuthBytes;
    this.endpoint = endpoint;
    this.stream = stream;
    this.call = new GrpcCall(endpoint.method, client, stream, options.rawHeaders);
    this.reader = new MessageReader({ maxBytes: maxRequestBytes, encoding: request.encoding });
    this.reply = new GrpcReply(stream, request, style);
    this.#connection = connection;
    this.#timeoutMs = request.timeoutMs;
  }

  /**
   * Starts the timer for the call's deadline. When it fires, grpc-go's own transport resets the
   * stream, whereas grpc-go behind net/http sends a status.
   */
  startDeadline(): Timer | undefined {
    if (this.#timeoutMs === undefined) return undefined;
    return this.#connection.clock.setTimer(this.#timeoutMs, () => {
      if (this.#connection.style.headers === undefined) this.reply.cancel();
      else this.reply.finish(deadlineExceeded());
      this.call.abort("DEADLINE_EXCEEDED");
    });
  }
}
