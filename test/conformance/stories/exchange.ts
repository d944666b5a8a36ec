import { request } from "node:http";
import type { Duplex } from "node:stream";
import { WebSocket } from "ws";
import type { Fields, NodeName } from "./values.ts";

export interface StepRequest {
  readonly verb: string;
  readonly path: string;
  /** A string is sent as it is, and anything else as JSON. */
  readonly body: unknown;
}

/** A request in progress, and the messages of its response so far. */
export class Exchange {
  readonly node: NodeName;
  readonly request: StepRequest;
  readonly lines: unknown[] = [];
  /** The HTTP status, or null before the response has begun. */
  status: number | null = null;
  ended = false;
  /** How many of `lines` earlier steps have recorded. */
  taken = 0;
  close: () => void = () => {};
  send: (message: Fields) => void = () => {
    throw new Error(`${this.request.path} is not a WebSocket`);
  };

  constructor(node: NodeName, request: StepRequest) {
    this.node = node;
    this.request = request;
  }

  /** Sends the request over REST. A streamed response has one message per line. */
  startHttp(socket: Duplex, macaroon: string, isUnary: boolean): this {
    const { verb: method, path, body } = this.request;
    const headers = macaroon === "" ? {} : { "Grpc-Metadata-macaroon": macaroon };
    const finish = () => {
      this.ended = true;
      socket.destroy();
    };
    const outgoing = request(
      { method, path, headers, createConnection: () => socket },
      (response) => {
        let buffered = "";
        this.status = response.statusCode ?? null;
        response.setEncoding("utf8").on("data", (chunk: string) => {
          const parts = isUnary ? [buffered + chunk] : (buffered + chunk).split("\n");
          buffered = parts.pop() ?? "";
          for (const part of parts) this.#add(part);
        });
        response
          .on("error", () => {})
          .on("close", () => {
            this.#add(buffered);
            finish();
          });
      },
    );
    outgoing.on("error", finish);
    outgoing.end(body === null ? undefined : typeof body === "string" ? body : formatJson(body));
    this.close = finish;
    return this;
  }

  /** Opens a bidirectional stream through lnd's WebSocket proxy. */
  startWebSocket(socket: Duplex, macaroon: string): this {
    const webSocket = new WebSocket(`ws://localhost${this.request.path}?method=POST`, {
      headers: { "Grpc-Metadata-Macaroon": macaroon },
      createConnection: (() => socket) as never,
    });
    webSocket.on("upgrade", ({ statusCode }) => {
      this.status = statusCode ?? null;
    });
    webSocket.on("message", (data) => this.#add(String(data)));
    webSocket
      .on("error", () => {})
      .on("close", () => {
        this.ended = true;
      });
    this.send = (message) => webSocket.send(JSON.stringify(message));
    this.close = () => webSocket.terminate();
    return this;
  }

  #add(line: string): void {
    if (line.trim() === "") return;
    try {
      this.lines.push(JSON.parse(line));
    } catch {
      this.lines.push({ notJson: line });
    }
  }
}

/** Formats JSON with the recording's spacing, because lnd's parse errors name a column. */
function formatJson(body: unknown): string {
  return JSON.stringify(body, null, 1).replaceAll(/,\n */g, ", ").replaceAll(/\n */g, "");
}
