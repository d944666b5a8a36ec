import { mapTable, type StateTables } from "../state/state-table.ts";

/**
 * Tracks peer connections. A connection that drops because a node goes offline is restored when it
 * returns, if the connection is persistent or the two have a channel.
 */
export class Peers {
  /** Whether ConnectPeer finds a node by its key alone, on any port. It is not saved. */
  ignoresPorts = false;
  readonly #persistent = new Map<string, Set<string>>();
  readonly #connected = new Map<string, Set<string>>();
  /** For each node, the peers that it dialed (its outbound connections). */
  readonly #dialed = new Map<string, Set<string>>();
  /** For each running node, the peers that it redials until it stops (ConnectPeer's `perm`). */
  readonly #redialed = new Map<string, Set<string>>();

  /** Returns the state to save. Connections are not part of it, because every node starts offline. */
  stateTables(): StateTables {
    return { persistentPeers: mapTable(this.#persistent), dialedPeers: mapTable(this.#dialed) };
  }

  /** Connects two nodes. Returns false if they are already connected. */
  connect(a: string, b: string, isPersistent = true): boolean {
    if (this.has(a, b)) return false;
    this.#dialed.get(b)?.delete(a);
    add(this.#dialed, a, b);
    if (isPersistent) this.want(a, b);
    this.#link(a, b);
    return true;
  }

  /** Makes `from` dial `to` whenever that comes back, for as long as `from` runs. */
  redial(from: string, to: string): void {
    add(this.#redialed, from, to);
  }

  redials(from: string, to: string): boolean {
    return this.#redialed.get(from)?.has(to) === true;
  }

  /** Whether a node has had a peer since it came online. */
  hasHadPeer(identity: string): boolean {
    return this.#connected.has(identity);
  }

  /** Marks two nodes as persistent peers, which connect as soon as both are online. */
  want(a: string, b: string): void {
    if (!this.hasDialed(b, a)) add(this.#dialed, a, b);
    for (const [from, to] of pairs(a, b)) add(this.#persistent, from, to);
  }

  hasDialed(from: string, to: string): boolean {
    return this.#dialed.get(from)?.has(to) === true;
  }

  disconnect(a: string, b: string): void {
    this.#redialed.get(a)?.delete(b);
    for (const [from, to] of pairs(a, b)) {
      this.#dialed.get(from)?.delete(to);
      this.#persistent.get(from)?.delete(to);
    }
    this.drop(a, b);
  }

  /** Ends a connection, but not the wish to have it. */
  drop(a: string, b: string): void {
    for (const [from, to] of pairs(a, b)) this.#connected.get(from)?.delete(to);
  }

  has(a: string, b: string): boolean {
    return this.#connected.get(a)?.has(b) === true;
  }

  /** Returns a node's connected peers. */
  of(identity: string): readonly string[] {
    return [...(this.#connected.get(identity) ?? [])];
  }

  /** Takes a node offline and returns the peers that it was connected to. */
  leave(identity: string): readonly string[] {
    const peers = this.of(identity);
    for (const peer of peers) this.#connected.get(peer)?.delete(identity);
    this.#connected.delete(identity);
    this.#redialed.delete(identity);
    return peers;
  }

  /** Reconnects a returning node to those of its peers that are online, and returns them. */
  comeBack(
    identity: string,
    isOnline: (peer: string) => boolean,
    channelPeers: readonly string[] = [],
  ): readonly string[] {
    const dialers = [...this.#redialed.keys()].filter((peer) => this.redials(peer, identity));
    const peers = new Set([...(this.#persistent.get(identity) ?? []), ...channelPeers, ...dialers]);
    const reconnected = [...peers].filter(isOnline);
    for (const peer of reconnected) {
      const [from, to] = dialers.includes(peer) ? [peer, identity] : [identity, peer];
      if (!this.hasDialed(to, from)) add(this.#dialed, from, to);
      this.#link(identity, peer);
    }
    return reconnected;
  }

  #link(a: string, b: string): void {
    for (const [from, to] of pairs(a, b)) add(this.#connected, from, to);
  }
}

function pairs(a: string, b: string): readonly (readonly [string, string])[] {
  return [
    [a, b],
    [b, a],
  ];
}

function add(sets: Map<string, Set<string>>, key: string, value: string): void {
  sets.set(key, (sets.get(key) ?? new Set()).add(value));
}
