import { DeliveryLog } from "./delivery-log.ts";
import type { AppClock } from "./tracked-item.ts";

/** The delivery logs of a network's wallets. It records nothing until a lab starts it. */
export class DeliveryTracker {
  /** By the wallet's public key in hex. */
  readonly logs = new Map<string, DeliveryLog>();
  #clock: AppClock | undefined;
  #records: Map<string, unknown> | undefined;

  get isRecording(): boolean {
    return this.#clock !== undefined;
  }

  /** Starts to record. A stored lab passes the `records` in which the logs outlast a restart. */
  start(clock: AppClock, records?: Map<string, unknown>): void {
    this.#clock ??= clock;
    this.#records ??= records;
  }

  /** Returns a wallet's log, or undefined if nothing is being recorded. */
  open(identity: string): DeliveryLog | undefined {
    const clock = this.#clock;
    return (
      clock &&
      this.logs.getOrInsertComputed(identity, () => new DeliveryLog(identity, clock, this.#records))
    );
  }
}
