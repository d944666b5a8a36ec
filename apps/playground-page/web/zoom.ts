import type { Player } from "./player.ts";
import type { VisibleTime } from "./timeline-scale.ts";
import { timeAround } from "./visible-time.ts";

/** The shortest time that can be looked at. */
const leastMs = 100;

/** The stretch of the timeline that is visible: what the viewer chose, else what the page finds best. */
export class Zoom {
  readonly #player: Player;
  #chosen: VisibleTime | undefined;

  constructor(player: Player) {
    this.#player = player;
  }

  /** `preferred` is what a question wants to show. */
  visible(ttlMs: number, preferred: VisibleTime | undefined): VisibleTime {
    return this.#chosen ?? preferred ?? timeAround(this.#player, ttlMs);
  }

  /** The page chooses again. */
  reset(): void {
    this.#chosen = undefined;
  }

  showAll(): void {
    this.#chosen = { fromMs: 0, toMs: Math.max(10_000, this.#player.presentMs * 1.03) };
  }

  /** Shows more or less time; a moment stays where it is. */
  by(factor: number, { fromMs, toMs }: VisibleTime, aroundMs = this.#player.cursorMs): void {
    const lengthMs = Math.max(leastMs, (toMs - fromMs) * factor);
    const share = Math.min(1, Math.max(0, (aroundMs - fromMs) / (toMs - fromMs)));
    const startMs = Math.max(0, aroundMs - share * lengthMs);
    this.#chosen = { fromMs: startMs, toMs: startMs + lengthMs };
  }

  /** Moves the visible stretch. */
  pan(byMs: number, { fromMs, toMs }: VisibleTime): void {
    const startMs = Math.max(0, fromMs + byMs);
    this.#chosen = { fromMs: startMs, toMs: startMs + toMs - fromMs };
  }
}
