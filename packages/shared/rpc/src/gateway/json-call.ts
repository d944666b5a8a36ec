import type { MethodDefinition } from "@leaderlab/proto";
import { deadlineExceeded } from "../grpc/grpc-timeout.ts";
import type { Call } from "../routing/handler.ts";
import type { GatewayRequest, GatewayResponse } from "./http-exchange.ts";

/**
 * Adapts an HTTP request to `Call`. Headers become metadata, and a closed connection aborts the
 * call.
 */
export class JsonCall implements Call {
  readonly transport = "json";
  readonly method: MethodDefinition;
  readonly peer: string;
  readonly signal: AbortSignal;
  readonly #metadata = new Map<string, string[]>();
  readonly #controller = new AbortController();
  #isExpired = false;

  constructor(
    method: MethodDefinition,
    request: GatewayRequest,
    response: GatewayResponse,
    metadataKey: (header: string) => string | undefined,
  ) {
    this.method = method;
    this.peer = `${request.socket.remoteAddress ?? ""}:${request.socket.remotePort ?? ""}`;
    this.signal = this.#controller.signal;
    response.once("close", () => this.#controller.abort());
    for (let at = 0; at + 1 < request.rawHeaders.length; at += 2) {
      const key = metadataKey((request.rawHeaders[at] ?? "").toLowerCase());
      if (key === undefined) continue;
      this.#metadata.set(key, [...this.metadata(key), request.rawHeaders[at + 1] ?? ""]);
    }
  }

  /** Whether the client's deadline has passed. */
  get isExpired(): boolean {
    return this.#isExpired;
  }

  /** Aborts the call because its deadline has passed. */
  expire(): void {
    if (this.signal.aborted) return;
    this.#isExpired = true;
    this.#controller.abort(deadlineExceeded());
  }

  metadataKeys(): readonly string[] {
    return [...this.#metadata.keys()];
  }

  metadata(key: string): readonly string[] {
    return this.#metadata.get(key) ?? [];
  }
}
