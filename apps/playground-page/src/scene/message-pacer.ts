import type { Message } from "./scene.ts";

/** How long a message takes to cross the diagram, in real milliseconds. */
export const transitMs = 600;
/** Above this playback speed, messages are hidden and the clock does not wait for them. */
const maxSpeed = 10;
/** While playback is paused, messages remain visible for this long after they arrive. */
const lingerMs = 30;
/** The clock waits this long before a message's arrival, so that its effect is not visible yet. */
const leadMs = 0.01;

/** A message, and how far it has travelled, from 0 to 1. */
export interface MessageInTransit extends Message {
  readonly fraction: number;
}

/** Slows playback down so that messages, which take about a millisecond, can be watched. */
export class MessagePacer {
  readonly #messages: readonly Message[];
  /** The arrival time that the clock is waiting at, and the real time spent there so far. */
  #transit: { readonly atMs: number; readonly elapsedMs: number } | undefined;

  /** `messages` must be in time order. */
  constructor(messages: readonly Message[] = []) {
    this.#messages = messages;
  }

  /** Returns the playback position after `realMs` of real time. */
  advance(cursorMs: number, realMs: number, speed: number): number {
    const transit = this.#transitAt(cursorMs);
    if (transit !== undefined) {
      const elapsedMs = transit.elapsedMs + realMs;
      this.#transit = elapsedMs < transitMs ? { ...transit, elapsedMs } : undefined;
      return elapsedMs < transitMs ? cursorMs : transit.atMs;
    }
    const targetMs = cursorMs + realMs * speed;
    const next = this.#messages.find(({ atMs }) => atMs > cursorMs);
    if (next === undefined || next.atMs > targetMs || speed > maxSpeed) return targetMs;
    this.#transit = { atMs: next.atMs, elapsedMs: 0 };
    return next.atMs - leadMs;
  }

  /** Returns the messages to draw. When paused, recent ones stand still, halfway along their link. */
  visibleAt(cursorMs: number, isPlaying: boolean): readonly MessageInTransit[] {
    const transit = this.#transitAt(cursorMs);
    if (transit !== undefined) {
      const fraction = transit.elapsedMs / transitMs;
      const current = this.#messages.filter(({ atMs }) => atMs === transit.atMs);
      return current.map((message) => ({ ...message, fraction }));
    }
    if (isPlaying) return [];
    const recent = this.#messages.filter(
      ({ atMs }) => atMs <= cursorMs && atMs >= cursorMs - lingerMs,
    );
    const latestPerLink = new Map(
      recent.map((message) => [[message.from, message.to].sort().join(), message]),
    );
    return [...latestPerLink.values()].map((message) => ({ ...message, fraction: 0.5 }));
  }

  #transitAt(cursorMs: number) {
    const transit = this.#transit;
    return transit !== undefined && transit.atMs - leadMs === cursorMs ? transit : undefined;
  }
}
