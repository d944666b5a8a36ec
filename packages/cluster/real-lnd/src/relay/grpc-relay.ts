import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  connect,
  constants,
  type IncomingHttpHeaders,
  type OutgoingHttpHeaders,
  performServerHandshake,
  type ServerHttp2Stream,
} from "node:http2";
import { unescape as decodePercent } from "node:querystring";
import type { TLSSocket } from "node:tls";
import { nextTurn } from "@leaderlab/clock";
import { codeName, encodeGrpcMessage, RpcError, statusCodes } from "@leaderlab/rpc";
import { FrameSplitter } from "./frame-splitter.ts";
import { findGrpcMethod } from "./known-methods.ts";
import { RelayedCall } from "./relayed-call.ts";
import { dial, formatPeer, forward, ignore, type Upstream } from "./upstream.ts";

const prefixBytes = 5;
/** lnd sets no limit on a connection's streams, and Node's default for its memory is 10 MB. */
const sessionOptions = { maxSessionMemory: 1024, peerMaxConcurrentStreams: 2 ** 31 - 1 };

const measureFrame = (head: Buffer) =>
  head.length < prefixBytes ? undefined : prefixBytes + head.readUInt32BE(1);

/** Returns the message in a frame. Throws for a compressed one, which lnd does not accept either. */
function readMessage(frame: Buffer): Buffer {
  if (frame[0] !== 0) throw new RangeError("the message is compressed");
  return frame.subarray(prefixBytes);
}

/** Relays one of the app's gRPC connections over a connection of its own to lnd. */
export function relayGrpc(socket: TLSSocket, upstream: Upstream): void {
  const peer = formatPeer(socket);
  const app = performServerHandshake(socket, sessionOptions).on("error", ignore);
  const createConnection = () => dial(upstream, "h2");
  const lnd = connect(`https://${upstream.address}`, { ...sessionOptions, createConnection });
  const openCalls = new Set<Promise<void>>();
  // lnd closes the connection of a client that pings too often.
  app.on("ping", (payload: Buffer) => lnd.destroyed || lnd.connecting || lnd.ping(payload, ignore));
  lnd.on("goaway", (code, _lastStream, data) => app.destroyed || app.goaway(code, 0, data));
  lnd.on("error", ignore).on("close", async () => {
    // Node writes the frames that are queued in the next turn.
    await nextTurn();
    await nextTurn();
    socket.destroySoon();
  });
  app.on("close", () => void Promise.all(openCalls).then(() => lnd.destroy()));
  app.on("stream", (stream, headers, _flags, rawHeaders: string[]) => {
    const { abandoned } = new GrpcExchange(stream, headers, { lnd, peer, rawHeaders, upstream });
    openCalls.add(abandoned);
    void abandoned.then(() => openCalls.delete(abandoned));
  });
}

interface ExchangeDeps {
  readonly lnd: ClientHttp2Session;
  readonly peer: string;
  readonly rawHeaders: readonly string[];
  readonly upstream: Upstream;
}

/** One call: a stream from the app and, once its request has passed, a stream to lnd. */
class GrpcExchange {
  readonly abandoned: Promise<void>;
  readonly #app: ServerHttp2Stream;
  readonly #deps: ExchangeDeps;
  readonly #call: RelayedCall;
  #lnd: ClientHttp2Stream | undefined;

  constructor(app: ServerHttp2Stream, headers: IncomingHttpHeaders, deps: ExchangeDeps) {
    const name = headers[":path"] ?? "";
    const method = findGrpcMethod(name);
    const metadata = (key: string) => [headers[key] ?? []].flat();
    const fail = ({ code, message }: RpcError) =>
      this.#finish({
        "grpc-status": statusCodes[code],
        "grpc-message": encodeGrpcMessage(message),
      });
    this.#app = app;
    this.#deps = deps;
    this.#call = new RelayedCall(
      { method, name, transport: "grpc", peer: deps.peer, metadata, fail },
      deps.upstream,
    );
    this.abandoned = this.#call.abandoned.then(() => this.#lnd?.close(constants.NGHTTP2_CANCEL));
    app.on("error", ignore).on("close", () => this.#call.close());
    const hasOneRequest = method?.kind === "unary" || method?.kind === "serverStream";
    this.#relayRequests(hasOneRequest).catch((error) => {
      // lnd's connection takes no new stream after a GOAWAY.
      const code = error instanceof RangeError ? "RESOURCE_EXHAUSTED" : "UNAVAILABLE";
      fail(new RpcError(code, error.message));
    });
  }

  async #relayRequests(hasOneRequest: boolean): Promise<void> {
    const splitter = new FrameSplitter(measureFrame);
    if (!hasOneRequest) this.#open();
    for await (const chunk of this.#app.iterator({ destroyOnReturn: false })) {
      for (const frame of splitter.push(chunk)) {
        const passes = await this.#call.request((m) => m.decodeRequest(readMessage(frame)));
        if (hasOneRequest) {
          if (passes) this.#open().end(frame);
          this.#app.resume();
          return;
        }
        if (passes) await new Promise((resolve) => this.#open().write(frame, resolve));
      }
    }
    this.#open().end();
  }

  #open(): ClientHttp2Stream {
    if (this.#lnd !== undefined) return this.#lnd;
    const [app, call] = [this.#app, this.#call];
    const lnd = this.#deps.lnd.request([...this.#deps.rawHeaders], { endStream: false });
    const splitter = new FrameSplitter(measureFrame);
    let trailers: IncomingHttpHeaders | undefined;
    lnd.on("response", (headers, _flags, rawHeaders: string[]) => {
      if (headers["grpc-status"] !== undefined) trailers = headers;
      else if (!app.closed && !app.headersSent)
        app.respond(rawHeaders, { waitForTrailers: true, sendDate: false } as object);
    });
    lnd.on("trailers", (headers) => {
      trailers = headers;
    });
    lnd.on("data", (chunk: Buffer) => {
      try {
        for (const frame of splitter.push(chunk))
          if (call.response((m) => m.decodeResponse(readMessage(frame)))) forward(frame, lnd, app);
      } catch (error) {
        app.destroy(error as Error);
      }
    });
    lnd.on("error", ignore).on("end", () => {
      if (trailers !== undefined && call.status(readStatus(trailers))) this.#finish(trailers);
    });
    // If the whole connection has closed, the app's closes too.
    lnd.on("close", () => {
      if (!trailers && !this.#deps.lnd.destroyed && !app.writableEnded) app.close(lnd.rstCode);
    });
    this.#lnd = lnd;
    return lnd;
  }

  #finish(trailers: OutgoingHttpHeaders): void {
    const app = this.#app;
    if (app.closed || app.writableEnded) return;
    // As in lnd, the call is over even if the app has not ended its requests.
    const stopReading = () => setImmediate(() => app.state.remoteClose || app.close());
    if (app.headersSent) {
      app.once("wantTrailers", () => {
        app.sendTrailers(trailers);
        setImmediate(stopReading);
      });
      app.end();
    } else {
      const headers = { ":status": 200, "content-type": "application/grpc", ...trailers };
      app.respond(headers, { endStream: true, sendDate: false } as object);
      stopReading();
    }
  }
}

function readStatus(trailers: IncomingHttpHeaders): RpcError | undefined {
  const code = codeName(Number(trailers["grpc-status"]));
  return code === "OK"
    ? undefined
    : new RpcError(code, decodePercent(String(trailers["grpc-message"] ?? "")));
}
