import type { GatewayHandler, GatewayRequest, GatewayResponse } from "./http-exchange.ts";

/** An HTTP request that is delivered without a socket. */
export interface MemoryRequest {
  readonly method: string;
  /** The path and query string. */
  readonly path: string;
  readonly headers: readonly (readonly [name: string, value: string])[];
  readonly body: string;
}

/** Passes a request to an in-process handler. The returned response may still be streaming. */
export function answerInMemory(handle: GatewayHandler, request: MemoryRequest): MemoryResponse {
  const response = new MemoryResponse(request.method);
  handle(toGatewayRequest(request), response);
  return response;
}

function toGatewayRequest({ method, path, headers, body }: MemoryRequest): GatewayRequest {
  return {
    method,
    url: path,
    headers: Object.fromEntries(headers.map(([name, value]) => [name.toLowerCase(), value])),
    rawHeaders: headers.flat(),
    socket: { remoteAddress: "127.0.0.1", remotePort: 0 },
    async *[Symbol.asyncIterator]() {
      if (body !== "") yield Buffer.from(body);
    },
  };
}

/** A response that accumulates in memory. */
export class MemoryResponse implements GatewayResponse {
  readonly req: { readonly method: string };
  /** The HTTP status, or 0 until the headers are sent. */
  status = 0;
  body = "";
  writableEnded = false;
  destroyed = false;
  /** Resolves when the response is complete. */
  readonly completed: Promise<void>;
  #complete: () => void = () => {};
  readonly #headers = new Map<string, string>();
  readonly #onClose = new Set<() => void>();

  constructor(method: string) {
    this.req = { method };
    this.completed = new Promise((resolve) => {
      this.#complete = resolve;
    });
  }

  get headers(): readonly (readonly [name: string, value: string])[] {
    return [...this.#headers];
  }

  get headersSent(): boolean {
    return this.status !== 0;
  }

  setHeader(name: string, value: string): void {
    this.#headers.set(name, value);
  }

  removeHeader(name: string): void {
    this.#headers.delete(name);
  }

  writeHead(status: number, headers: { readonly [name: string]: string | number }): void {
    this.status = status;
    for (const [name, value] of Object.entries(headers)) this.setHeader(name, String(value));
    if (!this.#headers.has("Content-Length")) this.setHeader("Transfer-Encoding", "chunked");
  }

  flushHeaders(): void {
    if (!this.headersSent) this.writeHead(200, {});
  }

  /** Appends to the body. There is never backpressure. */
  write(chunk: string | Buffer): true {
    this.flushHeaders();
    this.body += chunk.toString();
    return true;
  }

  end(chunk = ""): void {
    this.write(chunk);
    this.writableEnded = true;
    this.#complete();
  }

  once(event: "close" | "drain", listener: () => void): void {
    if (event === "close") this.#onClose.add(listener);
  }

  off(_event: "close" | "drain", listener: () => void): void {
    this.#onClose.delete(listener);
  }

  destroy(): void {
    this.close();
    this.#complete();
  }

  /** Simulates the client closing its connection, which cancels the call. */
  close(): void {
    this.destroyed = !this.writableEnded;
    for (const listener of this.#onClose) listener();
    this.#onClose.clear();
  }
}
