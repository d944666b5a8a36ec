import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { pipeline } from "node:stream/promises";

/** Resolves when the next bytes may pass. */
export type Admit = () => Promise<void>;

export interface PeerPortOptions {
  /** Returns the port on which lnd itself listens. */
  getPort(): number;
  /** Delays the bytes that the dialing node sends, or those that it is sent. */
  readonly inbound?: Admit;
  readonly outbound?: Admit;
}

/** The port at which other nodes dial a node. It stays the same across the node's restarts. */
export interface PeerPort {
  readonly address: string;
  close(): void;
}

/** Proxies a node's peer connections, so that the lab can stall their traffic. */
export async function openPeerPort(options: PeerPortOptions): Promise<PeerPort> {
  const sockets = new Set<Socket>();
  const server = createServer({ noDelay: true }, (dialer) => {
    const node = connect({ host: "127.0.0.1", port: options.getPort(), noDelay: true });
    for (const socket of [dialer, node]) {
      sockets.add(socket);
      socket.on("close", () => {
        sockets.delete(socket);
        // Close both sides, even if stalled data is still pending.
        for (const side of [dialer, node]) side.destroySoon();
      });
    }
    relay(dialer, node, options.inbound);
    relay(node, dialer, options.outbound);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    address: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

function relay(source: Socket, sink: Socket, admit: Admit | undefined): void {
  async function* delay(chunks: AsyncIterable<Buffer>) {
    for await (const chunk of chunks) {
      await admit?.();
      yield chunk;
    }
  }
  pipeline(source, delay, sink).catch(() => {});
}
