import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { type FaultSpec, faultKinds } from "../../fault-table.ts";
import { type Relay, startRelay } from "../relay.ts";

/** One end of a connection, and what it has received. */
export class Peer {
  readonly socket: Socket;
  readonly #chunks: Buffer[] = [];
  hasEnded = false;
  /** Resolves when the remote side sends a FIN. */
  readonly ended: Promise<void>;
  /** Resolves when the socket closes, with "end" after a clean shutdown or with the error code. */
  readonly closed: Promise<string>;

  constructor(socket: Socket) {
    this.socket = socket;
    let code = "end";
    socket.on("data", (chunk: Buffer) => this.#chunks.push(chunk));
    this.ended = new Promise((resolve) =>
      socket.once("end", () => {
        this.hasEnded = true;
        resolve();
      }),
    );
    socket.on("error", (error: NodeJS.ErrnoException) => {
      code = error.code ?? error.message;
    });
    this.closed = new Promise((resolve) => socket.once("close", () => resolve(code)));
  }

  get received(): string {
    return Buffer.concat(this.#chunks).toString("latin1");
  }

  get receivedBytes(): number {
    return this.#chunks.reduce((sum, { length }) => sum + length, 0);
  }

  /** Resolves when this many bytes have arrived. */
  async bytes(count: number): Promise<void> {
    while (this.receivedBytes < count) await once(this.socket, "data");
  }
}

/** A relay on a virtual clock in front of a server whose connections the test controls. */
export interface RelayHarness extends AsyncDisposable {
  readonly clock: ReturnType<typeof createVirtualClock>;
  readonly relay: Relay;
  /**
   * Starts connecting through the relay. Use `open` to wait until the connection is established.
   */
  dial(): Peer;
  open(): Promise<Peer>;
  /** Resolves with the server side of the next connection. */
  accepted(): Promise<Peer>;
  /** How many connections the server has accepted. */
  readonly acceptedCount: number;
  /**
   * Waits for in-flight data to arrive, by making round trips to an echo server on the same event
   * loop.
   */
  settled(): Promise<void>;
  /** Adds the toxic of a fault to this link. */
  inject(spec: LinkFault): () => void | Promise<void>;
}

/** A fault on a link, without the link's name. */
export type LinkFault =
  Extract<FaultSpec, { link: string }> extends infer Spec
    ? Spec extends { link: string }
      ? Omit<Spec, "link">
      : never
    : never;

/** The number of round trips that `settled` makes. */
const roundTrips = 20;

/** Starts a relay and a server behind it. Dispose of the harness to stop both. */
export async function startRelayHarness(): Promise<RelayHarness> {
  const clock = createVirtualClock();
  const sockets = new Set<Socket>();
  const acceptedPeers: Peer[] = [];
  const waiting: ((peer: Peer) => void)[] = [];
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    sockets.add(socket);
    const peer = new Peer(socket);
    acceptedPeers.push(peer);
    waiting.shift()?.(peer);
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const echo = createServer((socket) => socket.pipe(socket)).listen(0, "127.0.0.1");
  await once(echo, "listening");
  const to = { host: "127.0.0.1", port: (server.address() as AddressInfo).port };
  const relay = await startRelay({ clock, random: createSeededRandom(1), to: () => to });
  const dial = () => {
    const socket = connect({ ...relay.address, allowHalfOpen: true });
    sockets.add(socket);
    return new Peer(socket);
  };
  return {
    clock,
    relay,
    dial,
    async open() {
      const peer = dial();
      await once(peer.socket, "connect");
      return peer;
    },
    accepted: () => new Promise((resolve) => waiting.push(resolve)),
    get acceptedCount() {
      return acceptedPeers.length;
    },
    async settled() {
      const socket = connect((echo.address() as AddressInfo).port, "127.0.0.1");
      for (let trip = 0; trip < roundTrips; trip++) {
        socket.write("?");
        await once(socket, "data");
      }
      socket.destroy();
    },
    inject({ kind, direction = "both", ...fields }) {
      const { toxic } = faultKinds[kind] as {
        toxic(spec: unknown): Parameters<Relay["addToxic"]>[0]["toxic"];
      };
      return relay.addToxic({ toxic: toxic(fields), direction });
    },
    async [Symbol.asyncDispose]() {
      await relay.stop();
      for (const socket of sockets) socket.destroy();
      server.close();
      echo.close();
    },
  };
}
