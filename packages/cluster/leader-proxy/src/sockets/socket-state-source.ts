import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  connect as connectHttp2,
} from "node:http2";
import { connect as connectTls, type TLSSocket } from "node:tls";
import * as lnd from "@leaderlab/proto/lnd";
import { probeMetadata } from "../tracker/rpc-state-connection.ts";
import type { StateConnection, StateSource } from "../tracker/state-source.ts";
import { parseBundle, verifyServer } from "./certificate-bundle.ts";
import { frameMessage, GrpcMessageSplitter } from "./grpc-frames.ts";
import { requireAddress } from "./parse-address.ts";

export interface SocketStateSourceOptions {
  /** The concatenated PEM certificates of all nodes. By default any certificate is accepted. */
  readonly ca?: Buffer | undefined;
}

/**
 * Connects to backends' State services over TLS and HTTP/2. Each attempt owns its socket and
 * destroys it when done, so nothing leaks if a peer drops packets or stalls during the handshake.
 */
export function createSocketStateSource(options: SocketStateSourceOptions = {}): StateSource {
  const { ca } = options;
  const bundle = ca === undefined ? [] : parseBundle(ca);
  const hasSeveral = bundle.length > 1;
  return {
    connect({ grpcAddress }) {
      const { host, port } = requireAddress(grpcAddress);
      const socket = connectTls({
        host,
        port,
        ALPNProtocols: ["h2"],
        // With several certificates, `verifyServer` decides instead.
        rejectUnauthorized: ca !== undefined && !hasSeveral,
        ...(ca !== undefined && { ca }),
      });
      const verify = () => (hasSeveral ? verifyServer(socket, host, bundle) : undefined);
      return new SocketStateConnection(socket, grpcAddress, verify);
    },
  };
}

const { GetState, SubscribeState } = lnd.state.methods;

class SocketStateConnection implements StateConnection {
  readonly #socket: TLSSocket;
  readonly #authority: string;
  readonly #session: ClientHttp2Session;
  /** The first error, which later calls rethrow. */
  #failure: Error | undefined;

  constructor(socket: TLSSocket, authority: string, verify: () => Error | undefined) {
    this.#socket = socket;
    socket.setNoDelay(true);
    socket.on("error", (error) => this.#fail(error));
    // This listener must precede the session's, so that nothing is sent to a rejected server.
    socket.once("secureConnect", () => {
      const error = verify();
      if (error === undefined) return;
      this.#fail(error);
      this.#session.destroy(error);
      socket.destroy();
    });
    this.#authority = authority;
    // The URL is a placeholder, because some hosts that can be dialled are not valid in a URL.
    this.#session = connectHttp2("https://localhost", { createConnection: () => socket });
    this.#session.on("error", (error) => this.#fail(error));
    this.#session.on("close", () => this.#fail(new Error("the connection was closed")));
  }

  async *states() {
    const stream = this.#request(SubscribeState.path, SubscribeState.encodeRequest({}));
    for await (const message of readMessages(stream)) {
      yield SubscribeState.decodeResponse(message).state;
    }
    throw this.#failure ?? new Error("the SubscribeState stream ended");
  }

  async state() {
    const stream = this.#request(GetState.path, GetState.encodeRequest({}));
    for await (const message of readMessages(stream)) return GetState.decodeResponse(message).state;
    throw this.#failure ?? new Error("no response to GetState");
  }

  close(): void {
    this.#fail(new Error("the connection was closed"));
    this.#session.destroy();
    this.#socket.destroy();
  }

  #fail(error: Error): void {
    this.#failure ??= error;
  }

  #request(path: string, body: Uint8Array): ClientHttp2Stream {
    if (this.#failure !== undefined) throw this.#failure;
    const stream = this.#session.request({
      ":method": "POST",
      ":authority": this.#authority,
      ":path": path,
      "content-type": "application/grpc",
      te: "trailers",
      ...probeMetadata,
    });
    // Errors surface through the iteration.
    stream.on("error", () => {});
    stream.end(frameMessage(body));
    return stream;
  }
}

async function* readMessages(stream: ClientHttp2Stream): AsyncGenerator<Buffer> {
  const splitter = new GrpcMessageSplitter();
  for await (const bytes of stream) yield* splitter.push(bytes as Buffer);
}
