import type { Clock } from "@leaderlab/clock";
import { ConnectionPool } from "./connection-pool.ts";
import { DirectTransport, type PeerLink } from "./direct-transport.ts";

export type { PeerLink };

/**
 * An in-process network between members. It has no latency until a link is delayed or cut.
 *
 * @example
 * const network = new PeerNetwork(clock);
 * network.link(1n, 2n).cut();
 */
export class PeerNetwork extends ConnectionPool {
  readonly #transport: DirectTransport;

  constructor(clock: Clock) {
    const transport = new DirectTransport(clock);
    super(transport);
    this.#transport = transport;
  }

  /** Returns the controls for the link between two members. */
  link(one: bigint, other: bigint): PeerLink {
    return this.#transport.link(one, other);
  }
}
