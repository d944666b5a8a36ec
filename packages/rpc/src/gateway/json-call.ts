import type { MethodDefinition } from "@leaderlab/proto";
import { deadlineExceeded } from "../grpc/grpc-timeout.ts";
import type { Call } from "../routing/handler.ts";
import type { GatewayRequest, GatewayResponse } from "./http-exchange.ts";

/** A JSON request as a handler sees it: its headers are the call's metadata, the end of its connection aborts it. */
export class JsonCall implements Call {
  readonly transport = "json";
  readonly method: MethodDefinition;
  readonly peer: string;
  readonly signal: AbortSignal;
  readonly #metadata = new Map<string, string[]>();
  readonly #over = new AbortController();
  #isOverdue = false;

  constructor(
    method: MethodDefinition,
    request: GatewayRequest,
    response: GatewayResponse,
    metadataKey: (header: string) => string | undefined,
  ) {
    this.method = method;
    this.peer = `${request.socket.remoteAddress ?? ""}:${request.socket.remotePort ?? ""}`;
    this.signal = this.#over.signal;
    response.once("close", () => this.#over.abort());
    for (let at = 0; at + 1 < request.rawHeaders.length; at += 2) {
      const key = metadataKey((request.rawHeaders[at] ?? "").toLowerCase());
      if (key === undefined) continue;
      this.#metadata.set(key, [...this.metadata(key), request.rawHeaders[at + 1] ?? ""]);
    }
  }

  /** Whether the call has exceeded its client's deadline. */
  get isOverdue(): boolean {
    return this.#isOverdue;
  }

  /** Ends the call at its deadline. */
  expire(): void {
    if (this.signal.aborted) return;
    this.#isOverdue = true;
    this.#over.abort(deadlineExceeded());
  }

  metadataKeys(): readonly string[] {
    return [...this.#metadata.keys()];
  }

  metadata(key: string): readonly string[] {
    return this.#metadata.get(key) ?? [];
  }
}
