import { type Clock, nothingSettled, type Random, type Timer } from "@leaderlab/clock";
import type { AppliedToxic } from "../../faults/fault-kind.ts";
import { isLinkMeant, isPeerLink, type LinkName } from "../../faults/link-name.ts";
import { forkRandom } from "./fork-random.ts";
import {
  type ConnectionEnd,
  type ConnectionParts,
  type Latency,
  MemoryConnection,
  type NetworkHost,
} from "./memory-connection.ts";

/** The speed of the network without faults. */
export interface NetworkSpeed {
  /** One way, in milliseconds. Default 0.5, as in a data centre. */
  readonly latencyMs?: number;
  /** Random variation, plus or minus, uniformly distributed. Default 0.25. */
  readonly jitterMs?: number;
}

/** The result of connecting; exactly one of the two is called, unless it is cancelled before. */
export interface DialOutcome {
  onOpen(endpoint: ConnectionEnd): unknown;
  /** There is no listener, or the connection broke while it was opened. */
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
  readonly speed?: NetworkSpeed;
}

/**
 * Hosts that connect to each other in memory. Every link (from a host to a host) has its own randomness, so that links
 * do not influence each other.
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

  /** Accepts connections on an address; the returned function ends that, and leaves open ones alone. */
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

  /** Opens a connection. The returned function cancels; a connection that opens anyway is closed. */
  dial(from: NetworkHost, address: string, outcome: DialOutcome): () => void {
    const listener = this.#listeners.get(address);
    const { clock } = from;
    if (listener === undefined)
      return giveUp(clock.setTimer(2 * this.#latencyMs, outcome.onRefused));
    const parts = this.#partsBetween(from, listener.host);
    const connection = new MemoryConnection(parts);
    this.#connections.add(connection);
    for (const applied of this.#appliedToxics) this.#apply(applied, connection);
    const { clientSide, serverSide } = connection;
    clientSide.onClose = () => outcome.onRefused();
    connection.open(() => {
      if (clientSide.isClosed) return undefined;
      if (this.#listeners.get(address) !== listener) {
        clientSide.close();
        return outcome.onRefused();
      }
      const { host } = listener;
      host.clock.setTimer(0, () => {
        if (this.#listeners.get(address) === listener) listener.accept(serverSide);
        else serverSide.close();
        return nothingSettled;
      });
      return outcome.onOpen(clientSide);
    });
    return () => {
      clientSide.onClose = () => {};
      clientSide.close();
    };
  }

  /** Connects for the lab itself: immediately, and unaffected by faults. */
  tap(from: NetworkHost, address: string, outcome: DialOutcome): () => void {
    return giveUp(
      from.clock.setTimer(0, () => {
        const listener = this.#listeners.get(address);
        if (listener === undefined) return outcome.onRefused();
        const { clientSide, serverSide } = new MemoryConnection({
          link: { from: from.name, to: listener.host.name },
          client: from,
          server: listener.host,
          latency: () => 0,
          isNear: true,
          clock: this.#clock,
          random: forkRandom(this.#seed, "tap"),
          onOver: () => {},
        });
        listener.accept(serverSide);
        return outcome.onOpen(clientSide);
      }),
    );
  }

  /** Adds a toxic to every matching connection, current and future; the returned function removes it. */
  addToxic(applied: AppliedToxic): () => void {
    this.#appliedToxics.add(applied);
    for (const connection of [...this.#connections]) this.#apply(applied, connection);
    return () => {
      if (!this.#appliedToxics.delete(applied)) return;
      for (const connection of this.#connections) connection.cure(applied);
    };
  }

  #apply(applied: AppliedToxic, connection: MemoryConnection): void {
    const { link, toxic, direction } = applied;
    const { from, to } = connection.link;
    if (isLinkMeant(connection.link, link)) connection.addToxic(applied, toxic, direction);
    else if (isPeerLink(link) && isLinkMeant({ from: to, to: from }, link)) {
      connection.addToxic(applied, toxic, opposite[direction]);
    }
  }

  #partsBetween(client: NetworkHost, server: NetworkHost): ConnectionParts {
    const link = { from: client.name, to: server.name };
    const { latency, random } = this.#link(link);
    return {
      link,
      client,
      server,
      latency,
      isNear: this.#latencyMs <= maxNearMs,
      random,
      clock: this.#clock,
      onOver: (connection) => this.#connections.delete(connection),
    };
  }

  #link({ from, to }: LinkName): Link {
    const name = `${from}:${to}`;
    const known = this.#links.get(name);
    if (known !== undefined) return known;
    const chance = forkRandom(this.#seed, `latency ${name}`);
    const { latencyMs, jitterMs } = { latencyMs: this.#latencyMs, jitterMs: this.#jitterMs };
    const link = {
      latency: () => inSteps(latencyMs + (2 * chance.nextFloat() - 1) * jitterMs),
      random: forkRandom(this.#seed, `faults ${name}`),
    };
    this.#links.set(name, link);
    return link;
  }
}

/** The same direction, on a connection that was opened from the other end. */
const opposite = { toServer: "toClient", toClient: "toServer", both: "both" } as const;

/** Travel times up to this, one way, change nothing for keep-alives, which are sent every half second at most. */
const maxNearMs = 1;

/** Shared by the connections of one link. */
interface Link {
  readonly latency: Latency;
  readonly random: Random;
}

/** Times in whole eighths of a millisecond add up exactly, and are easy to read. */
function inSteps(ms: number): number {
  return Math.round(ms * 8) / 8;
}

function giveUp(timer: Timer): () => void {
  return () => timer.cancel();
}
