import { once } from "node:events";
import { createServer as createHttpsServer } from "node:https";
import type { AddressInfo, Server, Socket } from "node:net";
import { createServer as createTlsServer } from "node:tls";
import { nextTurn } from "@leaderlab/clock";
import { relayGrpc } from "./grpc-relay.ts";
import type { RelayListener } from "./relayed-call.ts";
import { RestRelay } from "./rest-relay.ts";
import { ignore, type Upstream } from "./upstream.ts";
import { relayWebSocket } from "./web-socket-relay.ts";

export interface LndRelayOptions extends RelayListener {
  /** lnd's own addresses, as `IP:PORT`. */
  readonly rpcAddress: string;
  readonly restAddress: string;
  /** lnd's certificate and its key, which the relay serves as its own. */
  readonly cert: Buffer;
  readonly key: Buffer;
}

/** The loopback gRPC and REST ports that proxy one lnd process. */
export interface LndRelay {
  readonly rpcAddress: string;
  readonly restAddress: string;
  /** Closes the ports and every connection, once what has been forwarded is sent. */
  close(): Promise<void>;
}

/** As in Go's server, the headers of a request may have 1 MB, and nothing times out. */
const httpOptions = {
  maxHeaderSize: 1024 * 1024,
  requestTimeout: 0,
  headersTimeout: 0,
  keepAliveTimeout: 0,
  requireHostHeader: false,
};

/**
 * Relays gRPC, REST and WebSockets to a real lnd. It forwards the bytes of each message as it got
 * them, and decodes only a copy for its listener, which may delay or lose the message.
 */
export async function startLndRelay(options: LndRelayOptions): Promise<LndRelay> {
  const { cert, key, observe, onUnknown } = options;
  const sockets = new Set<Socket>();
  const track: Upstream["track"] = (socket) => {
    sockets.add(socket);
    return socket.on("error", ignore).on("close", () => sockets.delete(socket));
  };
  const toUpstream = (address: string) => ({ address, cert, track, observe, onUnknown });
  const tls = { cert, key, noDelay: true };
  const grpc = createTlsServer({ ...tls, ALPNProtocols: ["h2"] }, (socket) =>
    relayGrpc(track(socket), toUpstream(options.rpcAddress)),
  );
  const restUpstream = toUpstream(options.restAddress);
  const rest = createHttpsServer({ ...tls, ...httpOptions }, new RestRelay(restUpstream).handle);
  rest.on("upgrade", (request, _socket, head) => relayWebSocket(request, head, restUpstream));
  const listen = async (server: Server) => {
    await once(server.on("connection", track).listen(0, "127.0.0.1"), "listening");
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  };
  return {
    rpcAddress: await listen(grpc),
    restAddress: await listen(rest),
    async close() {
      for (const server of [grpc, rest]) server.close();
      await nextTurn();
      for (const socket of sockets) socket.destroy();
    },
  };
}
