import { once } from "node:events";
import { connect, createServer, type Server, type Socket } from "node:net";
import type { HeldLink } from "./held-link.ts";

export interface PeerRelayOptions {
  /** The port that the other members connect to. */
  readonly port: number;
  /** The port that the member listens on. */
  readonly memberPort: number;
  /** Finds the link for a connection by its remote port. Undefined if the peer has disconnected. */
  readonly linkOf: (remotePort: number) => HeldLink | undefined;
}

/** A TCP relay in front of a member's peer port. It holds back traffic on links that are cut. */
export class PeerRelay {
  readonly #options: PeerRelayOptions;
  readonly #sockets = new Set<Socket>();
  #server: Server | undefined;

  constructor(options: PeerRelayOptions) {
    this.#options = options;
  }

  async open(): Promise<void> {
    const server = createServer((socket) => this.#accept(socket));
    this.#server = server;
    const listening = once(server, "listening");
    server.listen(this.#options.port, "127.0.0.1");
    await listening;
  }

  /** Stops listening and destroys open connections, as if the process had died. */
  close(): void {
    this.#server?.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #accept(incoming: Socket): void {
    const link = this.#options.linkOf(incoming.remotePort ?? 0);
    this.#keep(incoming);
    if (link === undefined) return void incoming.destroy();
    const outgoing = connect({ port: this.#options.memberPort, host: "127.0.0.1" });
    this.#keep(outgoing);
    pass(incoming, outgoing, link);
    pass(outgoing, incoming, link);
  }

  #keep(socket: Socket): void {
    this.#sockets.add(socket);
    socket.setNoDelay(true);
    socket.on("error", () => {});
    socket.on("close", () => this.#sockets.delete(socket));
  }
}

/** Forwards data in order, followed by the end of the stream. */
function pass(from: Socket, to: Socket, link: HeldLink): void {
  let last = Promise.resolve();
  const next = (send: () => void) => {
    const passage = link.passage();
    last = last.then(() => passage).then(send);
  };
  from.on("data", (chunk: Buffer) => next(() => void to.write(chunk)));
  from.on("close", () => next(() => void to.destroySoon()));
}
