import type { Player } from "../player/player.ts";
import type { VisibleTime } from "./timeline-scale.ts";
import { defaultVisibleTime } from "./visible-time.ts";

/** The shortest visible range. */
const minRangeMs = 100;

/** The visible range of the timeline, which is automatic until the user zooms or pans. */
export class Zoom {
  readonly #player: Player;
  #userRange: VisibleTime | undefined;

  constructor(player: Player) {
    this.#player = player;
  }

  /** Returns the visible range. `preferred` applies until the user zooms or pans. */
  visible(ttlMs: number, preferred: VisibleTime | undefined): VisibleTime {
    return this.#userRange ?? preferred ?? defaultVisibleTime(this.#player, ttlMs);
  }

  /** Returns to the automatic range. */
  reset(): void {
    this.#userRange = undefined;
  }

  showAll(): void {
    this.#userRange = { fromMs: 0, toMs: Math.max(10_000, this.#player.presentMs * 1.03) };
  }

  /** Zooms by a factor, keeping `aroundMs` in place. */
  by(factor: number, { fromMs, toMs }: VisibleTime, aroundMs = this.#player.cursorMs): void {
    const lengthMs = Math.max(minRangeMs, (toMs - fromMs) * factor);
    const fraction = Math.min(1, Math.max(0, (aroundMs - fromMs) / (toMs - fromMs)));
    const startMs = Math.max(0, aroundMs - fraction * lengthMs);
    this.#userRange = { fromMs: startMs, toMs: startMs + lengthMs };
  }

  /** Pans the visible range. */
  pan(byMs: number, { fromMs, toMs }: VisibleTime): void {
    const startMs = Math.max(0, fromMs + byMs);
    this.#userRange = { fromMs: startMs, toMs: startMs + toMs - fromMs };
  }
}
