import type { Clock } from "@leaderlab/clock";
import type { MemberLink } from "./member-cluster.ts";

/** A link between two members that can delay or hold back traffic. */
export class HeldLink implements MemberLink {
  readonly #clock: Clock;
  #delayMs = 0;
  #healed: Promise<void> | undefined;
  #heal = () => {};

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  partition(): void {
    this.#healed ??= new Promise((resolve) => {
      this.#heal = resolve;
    });
  }

  delay(delayMs: number): void {
    this.#delayMs = delayMs;
  }

  heal(): void {
    this.#delayMs = 0;
    this.#healed = undefined;
    this.#heal();
  }

  /** Resolves when data that is sent now may be delivered. */
  async passage(): Promise<void> {
    if (this.#delayMs > 0) await this.#clock.sleep(this.#delayMs);
    while (this.#healed !== undefined) await this.#healed;
  }
}
