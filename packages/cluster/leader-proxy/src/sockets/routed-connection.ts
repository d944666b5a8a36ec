import { connect, type Socket } from "node:net";
import type { Clock, Timer } from "@leaderlab/clock";
import type { SocketAddress } from "./parse-address.ts";
import type { GateCounters } from "./proxy-counters.ts";
import { protocolSniffBytes, type Refusal, refusalReply } from "./refusal.ts";
import { resetSocket } from "./reset-socket.ts";

export interface RoutedConnectionOptions {
  /** The client's socket. It must be paused and allow half-open connections. */
  readonly client: Socket;
  readonly clock: Clock;
  readonly counters: GateCounters;
  readonly timings: GateTimings;
  /** Called once both sides are closed. */
  readonly onClose: () => void;
}

/** The timeouts of a forwarding port, in milliseconds. */
export interface GateTimings {
  /** How long to wait for a connection to the leader. Default: 2000. */
  readonly dialTimeoutMs: number;
  /** How long a rejected client may stay connected. Default: 1000. */
  readonly refusalTimeoutMs: number;
  /** How long a half-closed connection may be idle. Default: 60,000. */
  readonly halfOpenTimeoutMs: number;
  /** The idle time before TCP keep-alive probes start. Default: 30,000. */
  readonly keepAliveMs: number;
}

/** The default timeouts. */
export const defaultGateTimings: GateTimings = {
  dialTimeoutMs: 2000,
  refusalTimeoutMs: 1000,
  halfOpenTimeoutMs: 60_000,
  keepAliveMs: 30_000,
};

/** How long a former leader's last bytes are still forwarded. */
const drainTimeoutMs = 100;

/**
 * A client connection paired with its upstream connection to the leader. Bytes are forwarded with
 * backpressure, and a half-close or reset on one side is propagated to the other.
 */
export class RoutedConnection {
  readonly #options: RoutedConnectionOptions;
  #upstream: Socket | undefined;
  #isClosed = false;
  #isRefused = false;
  #isForwarding = false;
  #timer: Timer | undefined;
  #drainTimer: Timer | undefined;

  constructor(options: RoutedConnectionOptions) {
    this.#options = options;
    const { client, timings } = options;
    client.setNoDelay(true);
    client.setKeepAlive(true, timings.keepAliveMs);
    client.on("error", () => this.reset());
    client.on("close", () => this.#onSocketClose());
  }

  get isClosed(): boolean {
    return this.#isClosed || this.#isRefused;
  }

  get isForwarding(): boolean {
    return this.#isForwarding;
  }

  /** The client's `host:port`. */
  get clientAddress(): string {
    const { client } = this.#options;
    return `${client.remoteAddress}:${client.remotePort}`;
  }

  /** The local `host:port` of the connection to the leader, or undefined before it is dialed. */
  get upstreamAddress(): string | undefined {
    return this.#upstream && `${this.#upstream.localAddress}:${this.#upstream.localPort}`;
  }

  /**
   * Connects to the leader. Returns false if that fails or times out, or if the client has
   * disconnected.
   */
  async dial(address: SocketAddress): Promise<boolean> {
    const { clock, timings } = this.#options;
    if (this.isClosed) return false;
    const upstream = connect({ ...address, allowHalfOpen: true, noDelay: true });
    this.#upstream = upstream;
    const timeout = clock.setTimer(timings.dialTimeoutMs, () => upstream.destroy());
    const isConnected = await new Promise<boolean>((resolve) => {
      upstream.once("connect", () => resolve(true));
      upstream.on("error", () => resolve(false));
      upstream.once("close", () => resolve(false));
    });
    timeout.cancel();
    if (isConnected && !this.isClosed) return true;
    upstream.destroy();
    this.#upstream = undefined;
    return false;
  }

  /** Starts forwarding in both directions. */
  startForwarding(): void {
    const { client, counters, timings } = this.#options;
    const upstream = this.#upstream;
    if (upstream === undefined || this.isClosed) return;
    counters.routed += 1;
    this.#isForwarding = true;
    upstream.setKeepAlive(true, timings.keepAliveMs);
    upstream.on("error", () => this.reset());
    upstream.on("close", () => this.#onSocketClose());
    if (upstream.destroyed) {
      this.reset();
      return;
    }
    this.#pipe(client, upstream, (bytes) => {
      counters.bytesToLeader += bytes;
    });
    this.#pipe(upstream, client, (bytes) => {
      counters.bytesToClients += bytes;
    });
  }

  /**
   * Stops forwarding requests at once, and resets the connection shortly afterwards. A node that
   * shuts down ends its streams first, and those frames may still be on their way.
   */
  drain(): void {
    const { client, clock } = this.#options;
    this.#isForwarding = false;
    client.removeAllListeners("data");
    this.#drainTimer = clock.setTimer(drainTimeoutMs, () => this.reset());
  }

  /** Resets both sides immediately. */
  reset(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#drainTimer?.cancel();
    for (const socket of [this.#options.client, this.#upstream]) {
      if (socket !== undefined) resetSocket(socket);
    }
    this.#options.onClose();
  }

  /** Sends the client an error in its own protocol and closes the connection. */
  refuse(refusal: Refusal): void {
    if (this.isClosed) return;
    this.#isRefused = true;
    const { client, clock, counters, timings } = this.#options;
    counters.refused[refusal] += 1;
    this.#upstream?.destroy();
    let received = Buffer.alloc(0);
    const sendRefusal = () => {
      client.off("data", onBytes);
      client.resume();
      client.end(refusalReply(received, refusal));
    };
    const onBytes = (bytes: Buffer) => {
      received = Buffer.concat([received, bytes]);
      if (received.length >= protocolSniffBytes) sendRefusal();
    };
    client.on("data", onBytes);
    client.once("end", () => client.end());
    client.resume();
    this.#timer = clock.setTimer(timings.refusalTimeoutMs, () => this.reset());
  }

  #pipe(source: Socket, sink: Socket, count: (bytes: number) => void): void {
    source.on("data", (bytes: Buffer) => {
      count(bytes.length);
      if (!sink.write(bytes)) source.pause();
    });
    sink.on("drain", () => source.resume());
    const onEnd = () => {
      sink.end();
      this.#watchHalfOpen(sink);
    };
    // A socket that has received no data reports its end even while it is paused.
    if (source.readableEnded) onEnd();
    else source.on("end", onEnd);
    source.resume();
  }

  /** Closes a half-closed connection once the remaining side goes idle. */
  #watchHalfOpen(openSocket: Socket): void {
    const { clock, timings } = this.#options;
    let lastBytesRead = -1;
    const checkIdle = () => {
      if (this.#isClosed) return;
      if (openSocket.bytesRead === lastBytesRead) return this.reset();
      lastBytesRead = openSocket.bytesRead;
      this.#timer = clock.setTimer(timings.halfOpenTimeoutMs, checkIdle);
    };
    this.#timer?.cancel();
    checkIdle();
  }

  #onSocketClose(): void {
    const { client } = this.#options;
    if (this.#isClosed) return;
    const hasOpenSide = !client.destroyed || this.#upstream?.destroyed === false;
    if (!this.#isRefused && hasOpenSide) {
      // One side has closed. Flush what it sent to the other side, then close that too.
      const openSocket = client.destroyed ? this.#upstream : client;
      if (openSocket?.writable) openSocket.destroySoon();
      if (openSocket?.destroyed === false) return;
    }
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#drainTimer?.cancel();
    this.#upstream?.destroy();
    this.#options.onClose();
  }
}
