import type { MethodDefinition } from "@leaderlab/proto";
import type { Call } from "../routing/handler.ts";
import type { StatusCode } from "../routing/status.ts";
import type { CallStream } from "./call-stream.ts";
import type { Client } from "./grpc-connection.ts";

/** A gRPC call as a handler sees it. Expensive parts are created on demand. */
export class GrpcCall implements Call {
  readonly transport = "grpc";
  readonly method: MethodDefinition;
  readonly #client: Client;
  readonly #stream: CallStream;
  readonly #rawHeaders: readonly string[];
  #controller: AbortController | undefined;
  #cut: StatusCode | undefined;

  constructor(
    method: MethodDefinition,
    client: Client,
    stream: CallStream,
    rawHeaders: readonly string[],
  ) {
    this.method = method;
    this.#client = client;
    this.#stream = stream;
    this.#rawHeaders = rawHeaders;
  }

  get peer(): string {
    return this.#client.peer;
  }

  get commonName(): string | undefined {
    return this.#client.commonName;
  }

  get signal(): AbortSignal {
    if (this.#controller === undefined) {
      this.#controller = new AbortController();
      if (this.cut !== undefined) this.#controller.abort();
      else this.#stream.onClose(() => this.abort("CANCELLED"));
    }
    return this.#controller.signal;
  }

  /** Why the call ended for its client without an answer; undefined while it has not. */
  get cut(): StatusCode | undefined {
    return this.#cut ?? (this.#stream.isGone ? "CANCELLED" : undefined);
  }

  /** Marks the call as ended for its client. */
  abort(code: StatusCode): void {
    this.#cut ??= code;
    this.#controller?.abort();
  }

  metadataKeys(): readonly string[] {
    const names = this.#rawHeaders.filter((_, at) => at % 2 === 0);
    // grpc-go keeps these from handlers.
    return names.filter(
      (name) => !/^(:method|:path|:scheme|te|grpc-timeout|grpc-encoding)$/.test(name),
    );
  }

  metadata(key: string): readonly string[] {
    const values: string[] = [];
    for (let at = 0; at + 1 < this.#rawHeaders.length; at += 2) {
      if (this.#rawHeaders[at] !== key) continue;
      const value = this.#rawHeaders[at + 1] ?? "";
      values.push(key.endsWith("-bin") ? Buffer.from(value, "base64").toString() : value);
    }
    return values;
  }
}
