/** The polling interval to assume until a second lookup allows it to be measured. */
const guessedIntervalMs = 100;
/** Lookups that are closer together than this are concurrent requests, and not a poll. */
const minIntervalMs = 5;
/** The longest polling interval to wait for. Slower apps rarely see the released stage on real lnd either. */
const maxIntervalMs = 2000;
/** How late a poll may be. A lookup this soon after a payment is the payer's own check, and not a poll. */
const slackMs = 200;
/** The maximum number of tracked invoices. Evicting the oldest only delays the estimate. */
const maxInvoices = 1000;
/** How many consecutive expected polls may be missed before the app counts as not polling. */
const maxMisses = 3;

/** Estimates an app's polling interval, so that an invoice can stay released until the next poll. */
export class PollForecast {
  /** When each open invoice was last looked up, and when its released stage ended. */
  readonly #invoices = new Map<string, { lookupMs: number; endMs?: number }>();
  #intervalMs: number | undefined;
  #hasGuessed = false;
  #hasCreated = false;
  #missesLeft = 1;

  /** How long it may take until the app looks up an invoice. It is 0 if the app does not poll. */
  get waitMs(): number {
    return this.#intervalMs === undefined ? 0 : 1.25 * this.#intervalMs + slackMs;
  }

  /** Records that the app has created an invoice. Its first lookup may come after a quick payment. */
  noteCreated(): void {
    if (!this.#hasCreated) this.#intervalMs ??= 0;
    this.#hasCreated = true;
  }

  /** Records that the app has looked at a released invoice while the lab was waiting for that. */
  noteHit(): void {
    this.#missesLeft = maxMisses;
  }

  noteLookup(hash: string, isOpen: boolean, nowMs: number): void {
    const last = this.#invoices.get(hash);
    if (last && nowMs - last.lookupMs < minIntervalMs) return;
    if (last && nowMs - (last.endMs ?? Number.NEGATIVE_INFINITY) > slackMs) {
      const intervalMs = nowMs - last.lookupMs;
      this.#intervalMs = intervalMs <= maxIntervalMs ? intervalMs : undefined;
    }
    this.#invoices.delete(hash);
    if (!isOpen) return;
    this.#invoices.set(hash, { lookupMs: nowMs });
    if (this.#invoices.size > maxInvoices)
      this.#invoices.delete(this.#invoices.keys().next().value as string);
    if (!this.#hasGuessed) this.#intervalMs ||= guessedIntervalMs;
    this.#hasGuessed = true;
  }

  /** Records that a released stage ended without a lookup. `wasDue` says whether a poll was expected. */
  noteMiss(hash: string, wasDue: boolean, nowMs: number): void {
    if (wasDue && --this.#missesLeft <= 0) this.#intervalMs = undefined;
    const last = this.#invoices.get(hash);
    if (last) last.endMs = nowMs;
  }
}
