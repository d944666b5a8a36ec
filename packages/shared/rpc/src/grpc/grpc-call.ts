import type { MethodDefinition } from "@leaderlab/proto";
import type { CallStream } from "../http2/call-stream.ts";
import type { Call } from "../routing/handler.ts";
import type { StatusCode } from "../routing/status.ts";
import type { Client } from "./grpc-connection.ts";

/** Implements `Call` for gRPC. Expensive properties are computed lazily. */
export class GrpcCall implements Call {
  readonly transport = "grpc";
  readonly method: MethodDefinition;
  readonly #client: Client;
  readonly #stream: CallStream;
  readonly #rawHeaders: readonly string[];
  #controller: AbortController | undefined;
  #abortCode: StatusCode | undefined;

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
      if (this.abortCode !== undefined) this.#controller.abort();
      else this.#stream.onClose(() => this.abort("CANCELLED"));
    }
    return this.#controller.signal;
  }

  /** The status with which the call was aborted, or undefined if it was not. */
  get abortCode(): StatusCode | undefined {
    return this.#abortCode ?? (this.#stream.isClosed ? "CANCELLED" : undefined);
  }

  /** Aborts the call with this status. */
  abort(code: StatusCode): void {
    this.#abortCode ??= code;
    this.#controller?.abort();
  }

  metadataKeys(): readonly string[] {
    const names = this.#rawHeaders.filter((_, at) => at % 2 === 0);
    // grpc-go hides these reserved headers from handlers.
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
