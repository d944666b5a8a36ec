import { type Clock, nothingSettled, type Random, type Timer } from "@leaderlab/clock";
import {
  type AppliedToxic,
  isLinkMeant,
  isPeerLink,
  type LinkName,
} from "@leaderlab/cluster-faults";
import { forkRandom } from "./fork-random.ts";
import {
  type ConnectionEnd,
  type ConnectionOptions,
  type Latency,
  MemoryConnection,
  type NetworkHost,
} from "./memory-connection.ts";

/** The network's baseline latency, without faults. */
export interface NetworkLatency {
  /** The one-way latency in milliseconds. Default: 0.5, as in a data centre. */
  readonly latencyMs?: number;
  /** Random variation, plus or minus, uniformly distributed. Default 0.25. */
  readonly jitterMs?: number;
}

/** Callbacks for a dial. Exactly one is called, unless the dial is cancelled first. */
export interface DialCallbacks {
  onOpen(endpoint: ConnectionEnd): unknown;
  /** Called if nothing is listening, or if the connection breaks during the handshake. */
  onRefused(): unknown;
}

/** The listener of an address. */
interface Listener {
  readonly host: NetworkHost;
  readonly accept: (endpoint: ConnectionEnd) => void;
}

export interface MemoryNetworkOptions {
  readonly clock: Clock;
  readonly seed: number;
  readonly speed?: NetworkLatency;
}

/**
 * An in-memory network of hosts. Each link has its own random stream, so that links do not affect
 * each other.
 */
export class MemoryNetwork {
  readonly #clock: Clock;
  readonly #seed: number;
  readonly #latencyMs: number;
  readonly #jitterMs: number;
  readonly #listeners = new Map<string, Listener>();
  readonly #links = new Map<string, Link>();
  readonly #connections = new Set<MemoryConnection>();
  readonly #appliedToxics = new Set<AppliedToxic>();

  constructor({ clock, seed, speed = {} }: MemoryNetworkOptions) {
    this.#clock = clock;
    this.#seed = seed;
    this.#latencyMs = speed.latencyMs ?? 0.5;
    this.#jitterMs = Math.min(speed.jitterMs ?? 0.25, this.#latencyMs);
  }

  /**
   * Accepts connections on `address`. Returns a function that stops listening but leaves open
   * connections alone.
   */
  listen(
    address: string,
    host: NetworkHost,
    accept: (endpoint: ConnectionEnd) => void,
  ): () => void {
    if (this.#listeners.has(address)) throw new Error(`${address} is taken`);
    const listener = { host, accept };
    this.#listeners.set(address, listener);
    return () => {
      if (this.#listeners.get(address) === listener) this.#listeners.delete(address);
    };
  }

  /**
   * Opens a connection. Returns a function that cancels the dial, or closes the connection if it is
   * already open.
   */
  dial(from: NetworkHost, address: string, callbacks: DialCallbacks): () => void {
    const listener = this.#listeners.get(address);
    const { clock } = from;
    if (listener === undefined)
      return toCancelFunction(clock.setTimer(2 * this.#latencyMs, callbacks.onRefused));
    const options = this.#connectionOptions(from, listener.host);
    const connection = new MemoryConnection(options);
    this.#connections.add(connection);
    for (const applied of this.#appliedToxics) this.#applyToxic(applied, connection);
    const { clientSide, serverSide } = connection;
    clientSide.onClose = () => callbacks.onRefused();
    connection.open(() => {
      if (clientSide.isClosed) return undefined;
      if (this.#listeners.get(address) !== listener) {
        clientSide.close();
        return callbacks.onRefused();
      }
      const { host } = listener;
      host.clock.setTimer(0, () => {
        if (this.#listeners.get(address) === listener) listener.accept(serverSide);
        else serverSide.close();
        return nothingSettled;
      });
      return callbacks.onOpen(clientSide);
    });
    return () => {
      clientSide.onClose = () => {};
      clientSide.close();
    };
  }

  /** Opens a connection for the lab's own use, with no latency and no faults. */
  dialDirect(from: NetworkHost, address: string, callbacks: DialCallbacks): () => void {
    return toCancelFunction(
      from.clock.setTimer(0, () => {
        const listener = this.#listeners.get(address);
        if (listener === undefined) return callbacks.onRefused();
        const { clientSide, serverSide } = new MemoryConnection({
          link: { from: from.name, to: listener.host.name },
          client: from,
          server: listener.host,
          latency: () => 0,
          isLowLatency: true,
          clock: this.#clock,
          random: forkRandom(this.#seed, "tap"),
          onClosed: () => {},
        });
        listener.accept(serverSide);
        return callbacks.onOpen(clientSide);
      }),
    );
  }

  /**
   * Adds a toxic to all current and future connections that match. Returns a function that removes
   * the toxic.
   */
  addToxic(applied: AppliedToxic): () => void {
    this.#appliedToxics.add(applied);
    for (const connection of [...this.#connections]) this.#applyToxic(applied, connection);
    return () => {
      if (!this.#appliedToxics.delete(applied)) return;
      for (const connection of this.#connections) connection.removeToxic(applied);
    };
  }

  /**
   * Returns the milliseconds that toxics add to each round trip of a plain request on a link, or
   * undefined if that can vary.
   */
  getAddedDelayMs(link: LinkName): number | undefined {
    let delayMs = 0;
    for (const { link: selector, toxic, direction } of this.#appliedToxics) {
      // A toxic that reads the content only affects keep-alives or watch events.
      if (!isLinkMeant(link, selector) || !toxic.openJudge || toxic.readsContent) continue;
      if (toxic.constantDelayMs === undefined) return undefined;
      delayMs += (direction === "both" ? 2 : 1) * toxic.constantDelayMs;
    }
    return delayMs;
  }

  /**
   * Returns how many milliseconds the next `count` round trips on a link would take. It draws the
   * jitter that their packets would have drawn, so the total is the same as without skipping them.
   */
  timeRoundTrips(link: LinkName, count: number): number {
    const { latency } = this.#getLink(link);
    let totalMs = count * (this.getAddedDelayMs(link) ?? 0);
    for (let trip = 0; trip < count; trip++) totalMs += latency() + latency();
    return totalMs;
  }

  #applyToxic(applied: AppliedToxic, connection: MemoryConnection): void {
    const { link, toxic, direction } = applied;
    const { from, to } = connection.link;
    if (isLinkMeant(connection.link, link)) connection.addToxic(applied, toxic, direction);
    else if (isPeerLink(link) && isLinkMeant({ from: to, to: from }, link)) {
      connection.addToxic(applied, toxic, oppositeDirection[direction]);
    }
  }

  #connectionOptions(client: NetworkHost, server: NetworkHost): ConnectionOptions {
    const link = { from: client.name, to: server.name };
    const { latency, random } = this.#getLink(link);
    return {
      link,
      client,
      server,
      latency,
      isLowLatency: this.#latencyMs <= maxLowLatencyMs,
      random,
      clock: this.#clock,
      onClosed: (connection) => this.#connections.delete(connection),
    };
  }

  #getLink({ from, to }: LinkName): Link {
    const name = `${from}:${to}`;
    const existing = this.#links.get(name);
    if (existing !== undefined) return existing;
    const jitterRandom = forkRandom(this.#seed, `latency ${name}`);
    const { latencyMs, jitterMs } = { latencyMs: this.#latencyMs, jitterMs: this.#jitterMs };
    const link = {
      latency: () => quantize(latencyMs + (2 * jitterRandom.nextFloat() - 1) * jitterMs),
      random: forkRandom(this.#seed, `faults ${name}`),
    };
    this.#links.set(name, link);
    return link;
  }
}

/** Maps a direction to its equivalent on a connection that was dialed from the other end. */
const oppositeDirection = { toServer: "toClient", toClient: "toServer", both: "both" } as const;

/** One-way latencies up to this are negligible for keep-alives, which are at least 500 ms apart. */
const maxLowLatencyMs = 1;

/** The state that the connections of one link share. */
interface Link {
  readonly latency: Latency;
  readonly random: Random;
}

/** Rounds to eighths of a millisecond, which add up without floating-point error. */
function quantize(ms: number): number {
  return Math.round(ms * 8) / 8;
}

function toCancelFunction(timer: Timer): () => void {
  return () => timer.cancel();
}
