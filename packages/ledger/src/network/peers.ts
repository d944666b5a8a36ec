import { mapTable, type StateTables } from "../state/state-table.ts";

/**
 * Tracks peer connections. A connection that drops because a node goes offline is restored when it
 * returns.
 */
export class Peers {
  readonly #persistent = new Map<string, Set<string>>();
  readonly #connected = new Map<string, Set<string>>();
  /** For each node, the peers that it dialed (its outbound connections). */
  readonly #dialed = new Map<string, Set<string>>();

  /** Connects two nodes. Returns false if they are already connected. */
  connect(a: string, b: string): boolean {
    if (this.has(a, b)) return false;
    this.want(a, b);
    for (const [from, to] of pairs(a, b)) add(this.#connected, from, to);
    return true;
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
    for (const [from, to] of pairs(a, b)) {
      this.#dialed.get(from)?.delete(to);
      this.#persistent.get(from)?.delete(to);
      this.#connected.get(from)?.delete(to);
    }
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
    for (const peer of peers) {
      this.#connected.get(peer)?.delete(identity);
      this.#connected.get(identity)?.delete(peer);
    }
    return peers;
  }

  /** Reconnects a returning node to its persistent peers that are online, and returns them. */
  comeBack(identity: string, isOnline: (peer: string) => boolean): readonly string[] {
    const reconnected = [...(this.#persistent.get(identity) ?? [])].filter(isOnline);
    for (const peer of reconnected) this.connect(identity, peer);
    return reconnected;
  }

  /** Returns the state to save. Connections are not part of it, because every node starts offline. */
  stateTables(): StateTables {
    return { persistentPeers: mapTable(this.#persistent), dialedPeers: mapTable(this.#dialed) };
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
