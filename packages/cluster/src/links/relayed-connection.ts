import { connect, type Socket } from "node:net";
import type { Clock, Random } from "@leaderlab/clock";
import { resetSocket } from "@leaderlab/leader-proxy/reset-socket";
import type { Direction } from "../faults/index.ts";
import { Flow } from "./flow.ts";
import { GrpcFilter } from "./http2/grpc-filter.ts";
import { ConnectionToxics, type LinkToxics } from "./link-toxics.ts";

/** The target of a TCP connection. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

export interface RelayedConnectionOptions {
  /** The accepted socket, which must still be paused. */
  readonly client: Socket;
  readonly to: Address;
  readonly clock: Clock;
  readonly random: Random;
  readonly toxics: LinkToxics;
  readonly readsGrpc: boolean;
  /** Called for all received bytes, in both directions. */
  readonly onBytes: (bytes: number) => void;
}

/**
 * One connection through a relay: the client socket, the upstream socket, and the toxics between
 * them.
 */
export class RelayedConnection {
  readonly #options: RelayedConnectionOptions;
  readonly #judges: ConnectionToxics;
  readonly #filter: GrpcFilter | undefined;
  #server: Socket | undefined;
  #flows: { readonly [way in Direction]: Flow } | undefined;
  /** Resolves when both sides are closed. */
  readonly closed: Promise<void>;

  constructor(options: RelayedConnectionOptions) {
    this.#options = options;
    const { client, toxics, clock } = options;
    this.#judges = new ConnectionToxics(toxics, options.random);
    if (options.readsGrpc) {
      this.#filter = new GrpcFilter({
        isLost: (direction, content) => this.#judges.loses(direction, content, clock.now()),
        send: (direction, bytes) => this.#flows?.[direction].send(bytes),
      });
    }
    client.setNoDelay(true);
    // Once the flows exist, they propagate resets. Before that, a client error just aborts the
    // upstream dial.
    client.on("error", () => this.#flows === undefined && this.#server?.destroy());
    const clientClosed = new Promise<void>((resolve) => client.once("close", () => resolve()));
    this.closed = clientClosed.then(() => this.#serverClosed());
    const stopListening = toxics.onChange(() => this.#toxicsChanged());
    void this.closed.then(stopListening);
    this.#toxicsChanged();
  }

  /** Whether its messages can be read. */
  get canRead(): boolean {
    return this.#filter?.canRead === true;
  }

  /** The local `host:port` of the connection to the server; undefined until it has been dialled. */
  get upstreamAddress(): string | undefined {
    return this.#server && `${this.#server.localAddress}:${this.#server.localPort}`;
  }

  /** Resets both sides. */
  reset(): void {
    resetSocket(this.#options.client);
    if (this.#server !== undefined) resetSocket(this.#server);
  }

  #serverClosed(): Promise<void> | undefined {
    const server = this.#server;
    if (server === undefined || server.closed) return undefined;
    if (this.#flows === undefined) server.destroy();
    return new Promise((resolve) => server.once("close", () => resolve()));
  }

  #toxicsChanged(): void {
    const { toxics, client } = this.#options;
    if (toxics.resetsConnections) {
      toxics.reportHit("resetsConnections");
      this.reset();
    } else if (this.#flows !== undefined) {
      this.#flows.toServer.rejudge();
      this.#flows.toClient.rejudge();
    } else if (this.#server === undefined && !client.destroyed) {
      if (toxics.holdsNewConnections) toxics.reportHit("holdsNewConnections");
      else this.#dial();
    }
  }

  #dial(): void {
    const { client, to } = this.#options;
    const server = connect({ ...to, allowHalfOpen: true, noDelay: true });
    this.#server = server;
    server.on("error", () => {
      if (this.#flows !== undefined) return;
      this.#server = undefined;
      // A partition also swallows the refusal. The dial is retried when the partition heals.
      if (!this.#options.toxics.holdsNewConnections) resetSocket(client);
    });
    server.once("connect", () => {
      if (client.destroyed) resetSocket(server);
      else this.#begin(client, server);
    });
  }

  #begin(client: Socket, server: Socket): void {
    const { clock, toxics } = this.#options;
    const flow = (direction: Direction, source: Socket, sink: Socket) =>
      new Flow({
        direction,
        source,
        sink,
        clock,
        toxics,
        judges: this.#judges,
        onBytes: this.#options.onBytes,
        filter: this.#filter && ((bytes) => this.#filter?.filter(direction, bytes) ?? [bytes]),
        onReset: () => this.reset(),
      });
    this.#flows = {
      toServer: flow("toServer", client, server),
      toClient: flow("toClient", server, client),
    };
  }
}
