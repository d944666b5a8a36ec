import { connect, type Socket } from "node:net";
import type { Clock, Random } from "@leaderlab/clock";
import { resetSocket } from "@leaderlab/leader-proxy/reset-socket";
import type { Direction } from "../common/toxic.ts";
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
  readonly #connectionToxics: ConnectionToxics;
  readonly #filter: GrpcFilter | undefined;
  #server: Socket | undefined;
  #flows: { readonly [direction in Direction]: Flow } | undefined;
  /** The last seen value of `toxics.closesServerSide`. That toxic spares newer connections. */
  #closesServerSide: boolean;
  #isHalfOpen = false;
  /** Resolves when both sides are closed. */
  readonly closed: Promise<void>;

  constructor(options: RelayedConnectionOptions) {
    this.#options = options;
    const { client, toxics, clock } = options;
    this.#connectionToxics = new ConnectionToxics(toxics, options.random);
    this.#closesServerSide = toxics.closesServerSide;
    if (options.readsGrpc) {
      this.#filter = new GrpcFilter({
        shouldDrop: (direction, content) =>
          this.#connectionToxics.shouldDrop(direction, content, clock.now()),
        send: (direction, bytes) => this.#flows?.[direction].send(bytes),
      });
    }
    client.setNoDelay(true);
    // Once the flows exist, they propagate resets. Before that, a client error just aborts the
    // upstream dial.
    client.on("error", () => this.#flows === undefined && this.#server?.destroy());
    const clientClosed = new Promise<void>((resolve) => client.once("close", () => resolve()));
    this.closed = clientClosed.then(() => this.#serverClosed());
    const unsubscribe = toxics.onChange(() => this.#toxicsChanged());
    void this.closed.then(unsubscribe);
    this.#toxicsChanged();
  }

  /** Whether the connection's gRPC messages can be parsed. */
  get canRead(): boolean {
    return this.#filter?.canRead === true;
  }

  /** The local `host:port` of the upstream connection, or undefined before it is dialed. */
  get upstreamAddress(): string | undefined {
    return this.#server && `${this.#server.localAddress}:${this.#server.localPort}`;
  }

  /** Calls `onSent` with the client's `host:port` when the server's next chunk is forwarded to it. */
  trackReply(onSent: (client: string) => void): void {
    const { client } = this.#options;
    this.#flows?.toClient.trackNextChunk(() =>
      onSent(`${client.remoteAddress}:${client.remotePort}`),
    );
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
    const startsHalfOpen = toxics.closesServerSide && !this.#closesServerSide;
    this.#closesServerSide = toxics.closesServerSide;
    if (toxics.resetsConnections) {
      toxics.reportHit("resetsConnections");
      this.reset();
    } else if (this.#isHalfOpen) {
      if (!toxics.closesServerSide) resetSocket(client);
    } else if (startsHalfOpen && this.#flows !== undefined) {
      toxics.reportHit("closesServerSide");
      this.#isHalfOpen = true;
      this.#flows.toServer.close();
      this.#flows.toClient.close();
      this.#server?.destroy();
    } else if (this.#flows !== undefined) {
      this.#flows.toServer.reevaluate();
      this.#flows.toClient.reevaluate();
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
      // During a partition, the client must not see ECONNREFUSED. The dial is retried when the
      // partition heals.
      if (!this.#options.toxics.holdsNewConnections) resetSocket(client);
    });
    server.once("connect", () => {
      if (client.destroyed) resetSocket(server);
      else this.#startForwarding(client, server);
    });
  }

  #startForwarding(client: Socket, server: Socket): void {
    const { clock, toxics } = this.#options;
    const flow = (direction: Direction, source: Socket, sink: Socket) =>
      new Flow({
        direction,
        source,
        sink,
        clock,
        toxics,
        connectionToxics: this.#connectionToxics,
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
