import type { Clock, Random } from "@leaderlab/clock";
import { FaultError, type Undo } from "../common/fault-kind.ts";
import { formatLinkName, type LinkName } from "../common/link-name.ts";
import { type DirectedToxic, LinkToxics } from "./link-toxics.ts";
import { type Relay, type RelayOptions, startRelay } from "./relay.ts";

export interface LinkOptions {
  readonly name: LinkName;
  readonly clock: Clock;
  readonly random: Random;
  /** Whether the relays parse etcd's gRPC traffic, which is needed to drop individual messages. */
  readonly readsGrpc: boolean;
}

/** A network link on real sockets. It consists of TCP relays that share one set of toxics. */
export class Link {
  readonly name: LinkName;
  readonly #options: LinkOptions;
  readonly #toxics = new LinkToxics();
  readonly #relays = new Set<Relay>();
  #isStopped = false;

  constructor(options: LinkOptions) {
    this.name = options.name;
    this.#options = options;
  }

  /** Starts another relay on this link. Rejects with Node's error if it cannot listen. */
  async startRelay(addresses: Pick<RelayOptions, "listen" | "to">): Promise<Relay> {
    const { clock, random, readsGrpc } = this.#options;
    const relay = await startRelay({
      ...addresses,
      clock,
      random,
      readsGrpc,
      toxics: this.#toxics,
    });
    this.#relays.add(relay);
    if (this.#isStopped) await relay.stop();
    return relay;
  }

  /** Throws a FaultError for a toxic that this link does not support. */
  check({ toxic }: DirectedToxic): void {
    if (toxic.readsContent !== true) return;
    if (!this.#options.readsGrpc) {
      const name = formatLinkName(this.name);
      throw new FaultError(
        `single messages of ${name} cannot be dropped, because the link uses TLS or does not lead to etcd`,
      );
    }
    for (const relay of this.#relays) relay.requireReadable();
  }

  /** Adds a toxic to every connection of the link, including open ones. */
  addToxic(applied: DirectedToxic): Undo {
    this.check(applied);
    return this.#toxics.add(applied);
  }

  /** Tracks the next reply on the connection that the server sees as `peer`, if this link has it. */
  trackReply(peer: string, onSent: (client: string) => void): void {
    for (const relay of this.#relays) relay.findConnection(peer)?.trackReply(onSent);
  }

  /** Resets the connection that the server sees as `peer`, if this link has it. */
  resetConnection(peer: string): void {
    for (const relay of this.#relays) relay.findConnection(peer)?.reset();
  }

  /** The number of bytes that the relays have received. */
  get traffic(): number {
    let bytes = 0;
    for (const relay of this.#relays) bytes += relay.traffic;
    return bytes;
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await Promise.all([...this.#relays].map((relay) => relay.stop()));
  }
}
