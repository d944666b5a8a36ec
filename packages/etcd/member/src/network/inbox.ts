import type { Timer } from "@leaderlab/clock";
import type { Packet, PeerHost } from "./transport.ts";

/**
 * How many reads may run at one instant before the next must wait a millisecond. Without this
 * limit, two members that keep replying to each other would starve the event loop.
 */
const maxFastReads = 1000;

/** Delivers the packets of one connection in order, when they are due and the receiver is not frozen. */
export class Inbox {
  readonly #receiver: PeerHost;
  readonly #queue: { readonly packet: Packet; readonly dueMs: number }[] = [];
  #isReadScheduled = false;
  #timer: Timer | undefined;
  #fastReads = 0;
  #fastReadsAtMs: number | undefined;

  constructor(receiver: PeerHost) {
    this.#receiver = receiver;
  }

  push(packet: Packet, delayMs: number): void {
    const nowMs = this.#receiver.clock.now();
    this.#queue.push({ packet, dueMs: nowMs + delayMs });
    this.#scheduleRead(nowMs);
  }

  /** Discards all packets. The inbox is not used again. */
  clear(): void {
    this.#queue.length = 0;
    this.#timer?.cancel();
  }

  #scheduleRead(nowMs: number): void {
    const first = this.#queue[0];
    if (this.#isReadScheduled || first === undefined) return;
    this.#isReadScheduled = true;
    this.#fastReads = nowMs === this.#fastReadsAtMs ? this.#fastReads + 1 : 1;
    this.#fastReadsAtMs = nowMs;
    const { clock } = this.#receiver;
    const waitMs = Math.max(first.dueMs - nowMs, this.#fastReads > maxFastReads ? 1 : 0);
    const read = () => this.#read(first.dueMs);
    // A real timer takes at least a millisecond, so packets that are already due use a microtask.
    if (waitMs === 0 && !clock.isPaused) queueMicrotask(read);
    else this.#timer = clock.setTimer(waitMs, read);
  }

  #read(scheduledMs: number): void {
    const { clock, process } = this.#receiver;
    const nowMs = clock.now();
    // A real timer can fire slightly before the clock shows its due time.
    const untilMs = Math.max(nowMs, scheduledMs);
    for (let next = this.#queue[0]; next && next.dueMs <= untilMs; next = this.#queue[0]) {
      this.#queue.shift();
      next.packet.deliver(process);
    }
    this.#isReadScheduled = false;
    this.#scheduleRead(nowMs);
  }
}
