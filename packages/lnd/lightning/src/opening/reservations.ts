/** How long either side of an opening waits for the other. Mirrors: lnd DefaultReservationTimeout. */
export const reservationMs = 600_000;

/**
 * Counts the channels that a node has proposed to each peer but not funded yet. They count towards
 * the peer's `--maxpendingchannels`.
 */
export class Reservations {
  readonly #counts = new Map<string, number>();

  count(peer: string): number {
    return this.#counts.get(peer) ?? 0;
  }

  add(peer: string): void {
    this.#counts.set(peer, this.count(peer) + 1);
  }

  release(peer: string): void {
    if (this.count(peer) > 1) this.#counts.set(peer, this.count(peer) - 1);
    else this.#counts.delete(peer);
  }
}
