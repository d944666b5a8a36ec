/**
 * The subset of Node's IncomingMessage and ServerResponse that the gateway uses. In-memory requests
 * implement it too.
 */

/** An HTTP request with a streaming body. */
export interface GatewayRequest extends AsyncIterable<Buffer> {
  readonly method?: string | undefined;
  /** The path and query string. */
  readonly url?: string | undefined;
  /** Headers, keyed by lower-case name. */
  readonly headers: { readonly [name: string]: string | readonly string[] | undefined };
  /** Alternating names and values, as the client sent them. */
  readonly rawHeaders: readonly string[];
  readonly socket: {
    readonly remoteAddress?: string | undefined;
    readonly remotePort?: number | undefined;
  };
}

/** An HTTP response. */
export interface GatewayResponse {
  readonly req: Pick<GatewayRequest, "method">;
  readonly headersSent: boolean;
  readonly writableEnded: boolean;
  /** Whether the client has disconnected. */
  readonly destroyed: boolean;
  setHeader(name: string, value: string): unknown;
  removeHeader(name: string): void;
  writeHead(status: number, headers: { readonly [name: string]: string | number }): unknown;
  flushHeaders(): void;
  /** Returns false if the caller should wait for `drain` before writing more. */
  write(chunk: string | Buffer): boolean;
  end(chunk?: string): unknown;
  /** Aborts the response, so that the client can tell it is incomplete. */
  destroy(): unknown;
  once(event: "close" | "drain", listener: () => void): unknown;
  off(event: "close" | "drain", listener: () => void): unknown;
}

/** Handles an HTTP request. */
export type GatewayHandler = (request: GatewayRequest, response: GatewayResponse) => void;
