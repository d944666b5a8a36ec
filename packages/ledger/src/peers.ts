/** Which nodes are connected. A connection that is lost because a node ends comes back with it. */
export class Peers {
  readonly #wanted = new Map<string, Set<string>>();
  readonly #present = new Map<string, Set<string>>();
  /** Who made the first connection to whom. */
  readonly #dialed = new Map<string, Set<string>>();

  /** Returns false when they are connected already. */
  connect(one: string, other: string): boolean {
    if (this.has(one, other)) return false;
    this.want(one, other);
    for (const [from, to] of pairs(one, other)) add(this.#present, from, to);
    return true;
  }

  /** Two nodes connect as soon as the missing one is back. */
  want(one: string, other: string): void {
    if (!this.hasDialed(other, one)) add(this.#dialed, one, other);
    for (const [from, to] of pairs(one, other)) add(this.#wanted, from, to);
  }

  hasDialed(from: string, to: string): boolean {
    return this.#dialed.get(from)?.has(to) === true;
  }

  disconnect(one: string, other: string): void {
    for (const [from, to] of pairs(one, other)) {
      this.#dialed.get(from)?.delete(to);
      this.#wanted.get(from)?.delete(to);
      this.#present.get(from)?.delete(to);
    }
  }

  has(one: string, other: string): boolean {
    return this.#present.get(one)?.has(other) === true;
  }

  /** Those that a node is connected to. */
  of(identity: string): readonly string[] {
    return [...(this.#present.get(identity) ?? [])];
  }

  /** Takes a node off the network; returns those that lose it. */
  leave(identity: string): readonly string[] {
    const lost = this.of(identity);
    for (const peer of lost) {
      this.#present.get(peer)?.delete(identity);
      this.#present.get(identity)?.delete(peer);
    }
    return lost;
  }

  /** Connects a node that is back with its former peers that are there; returns them. */
  comeBack(identity: string, isThere: (peer: string) => boolean): readonly string[] {
    const back = [...(this.#wanted.get(identity) ?? [])].filter(isThere);
    for (const peer of back) this.connect(identity, peer);
    return back;
  }
}

function pairs(one: string, other: string): readonly (readonly [string, string])[] {
  return [
    [one, other],
    [other, one],
  ];
}

function add(sets: Map<string, Set<string>>, key: string, value: string): void {
  sets.set(key, (sets.get(key) ?? new Set()).add(value));
}
