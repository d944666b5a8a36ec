import type { Moment } from "../../src/lessons/moments.ts";
import type { Player } from "./player.ts";

/** How long all moments together would take to play, in real time, without the limits below. */
const totalTravelMs = 8000;
const minTravelMs = 800;
const maxTravelMs = 3500;

/**
 * Plays a run from one moment to the next, and waits at each. The reader may also move the player's
 * cursor directly, so the position is always derived from the cursor.
 */
export class MomentPlayback {
  readonly moments: readonly Moment[];
  readonly #player: Player;
  #reachedCount = 0;
  #destination: number | undefined;
  /**
   * Where playback last stopped. It tells apart moments that share a time, and the verdict, which
   * has no index, from the moment at its time.
   */
  #stop: { readonly atMs: number; readonly index: number | undefined } | undefined;

  constructor(moments: readonly Moment[], player: Player) {
    this.moments = moments;
    this.#player = player;
  }

  /** The moments that the reader has seen so far. */
  get reached(): readonly Moment[] {
    return this.moments.slice(0, this.#reachedCount);
  }

  /** The index of the moment that playback is travelling to, if any. */
  get destination(): number | undefined {
    return this.#player.isPlaying ? this.#destination : undefined;
  }

  /** The index of the moment at which playback is waiting, if any. */
  get current(): number | undefined {
    const { cursorMs, isPlaying } = this.#player;
    if (isPlaying) return undefined;
    if (this.#stop?.atMs === cursorMs) return this.#stop.index;
    const index = this.reached.findIndex(({ atMs }) => atMs === cursorMs);
    return index < 0 ? undefined : index;
  }

  /** The index of the current moment, or else of the last one before the cursor, or else -1. */
  get latest(): number {
    return this.current ?? this.reached.findLastIndex(({ atMs }) => atMs <= this.#player.cursorMs);
  }

  /** The index of the moment that comes next. It is past the end after the last one. */
  get next(): number {
    return this.destination ?? this.latest + 1;
  }

  /** The index of the moment before the cursor, or 0 if there is none. */
  get previous(): number {
    return Math.max(0, this.current === undefined ? this.latest : this.current - 1);
  }

  /** Describes where playback is, such as `Paused` and `at moment 3 of 5`. */
  describePosition(): readonly [string, string] {
    const { moments, current, destination, next } = this;
    const name = (index: number) => `moment ${index + 1} of ${moments.length}`;
    if (destination !== undefined) return ["Playing", `to ${name(destination)}`];
    return ["Paused", current === undefined ? `before ${name(next)}` : `at ${name(current)}`];
  }

  /** Plays up to a moment. Longer distances take longer, so that the reader can compare them. */
  travelTo(index: number): void {
    const timeOf = (position: number) => this.moments.at(position)?.atMs ?? 0;
    const distanceMs = timeOf(index) - this.#player.cursorMs;
    if (distanceMs <= 0) {
      this.jumpTo(index);
      return;
    }
    const shareMs = (totalTravelMs * distanceMs) / (timeOf(-1) - timeOf(0));
    const travelMs = Math.min(maxTravelMs, Math.max(minTravelMs, shareMs));
    this.#destination = index;
    this.#player.speed = Math.max(1, distanceMs / travelMs);
    this.#player.playTo(timeOf(index));
  }

  /** Goes straight to a moment, and waits there. */
  jumpTo(index: number): void {
    const moment = this.moments[index];
    if (moment === undefined) return;
    this.#reachedCount = Math.max(this.#reachedCount, index + 1);
    this.#stopAt(moment.atMs, index);
  }

  /** Counts every moment as seen, and waits at the time of the verdict. */
  finish(verdictMs: number): void {
    this.#reachedCount = this.moments.length;
    this.#stopAt(verdictMs, undefined);
  }

  /** Called on every frame, to notice that playback has arrived or that the reader interrupted it. */
  tick(): void {
    const { cursorMs, isPlaying } = this.#player;
    if (this.#stop?.atMs !== cursorMs) this.#stop = undefined;
    const destination = this.#destination;
    if (destination === undefined || isPlaying) return;
    this.#destination = undefined;
    if (this.moments[destination]?.atMs === cursorMs) this.jumpTo(destination);
  }

  #stopAt(atMs: number, index: number | undefined): void {
    this.#destination = undefined;
    this.#stop = { atMs, index };
    this.#player.setPlaying(false);
    this.#player.movePresent(atMs);
    this.#player.seek(atMs);
  }
}
