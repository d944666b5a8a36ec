import type { TimelineEvent } from "../timeline-event.ts";
import { countFirst } from "./count-first.ts";

/** The result of one invoice. */
type InvoiceEvent = Extract<TimelineEvent, { kind: "invoiceAdded" | "invoiceFailed" }>;

/** A period in which no invoice succeeded. */
export interface Outage {
  /** The time of the last success before the outage, or `failedMs` if there was none. */
  readonly fromMs: number;
  /** The send time of the first invoice request that failed or hung. */
  readonly failedMs: number;
  /** The event of the first invoice request that failed or hung. */
  readonly first: InvoiceEvent;
  /** The time of the next success. Undefined while the outage is ongoing. */
  readonly toMs: number | undefined;
}

/** Probes and proxies may take this long to find the first leader of a new cluster. */
const startupMs = 20_000;

/**
 * Measures availability as clients experience it. An outage lasts from one successful invoice to
 * the next, if any failed or hung in between. The nodes' own states are ignored, because a leader
 * that is cut off from its database still reports SERVER_ACTIVE.
 */
export class ServiceMeter {
  readonly #outages: Outage[] = [];
  #lastSuccessMs: number | undefined;
  /** The first failure since the last success. */
  #firstFailure: InvoiceEvent | undefined;
  #hasServed = false;

  /** The outages so far, oldest first. */
  get outages(): readonly Outage[] {
    return this.#outages;
  }

  /** Whether any invoice has succeeded. */
  get hasServed(): boolean {
    return this.#hasServed;
  }

  /** Processes the next timeline event. */
  add(event: TimelineEvent): void {
    if (event.kind === "invoiceFailed") this.#recordFailure(event);
    else if (event.kind === "invoiceAdded") {
      if (event.hungMs !== undefined) this.#recordFailure(event);
      this.#closeOutage(event.atMs);
      this.#lastSuccessMs = event.atMs;
      this.#hasServed = true;
    } else if (event.kind === "invoicesPaused") {
      this.#closeOutage(event.atMs);
      this.#lastSuccessMs = undefined;
    }
  }

  /** Returns the outage in progress at `atMs`, if any. */
  at(atMs: number): Outage | undefined {
    const last = this.#outages[this.#countUntil(atMs) - 1];
    return last !== undefined && endsAfter(last, atMs) ? last : undefined;
  }

  /**
   * Returns the outages that began by `atMs`. An outage that ends after `atMs` is returned as
   * ongoing.
   */
  until(atMs: number): readonly Outage[] {
    return this.#outages
      .slice(0, this.#countUntil(atMs))
      .map((outage) => (endsAfter(outage, atMs) ? { ...outage, toMs: undefined } : outage));
  }

  /**
   * Returns the duration of the longest outage in a run that ends at `endMs`, or 0 if there was
   * none.
   */
  longestMs(endMs: number): number {
    return this.#outages.reduce((max, { fromMs, toMs = endMs }) => Math.max(max, toMs - fromMs), 0);
  }

  #countUntil(atMs: number): number {
    return countFirst(this.#outages, ({ failedMs }) => failedMs <= atMs);
  }

  #recordFailure(event: InvoiceEvent): void {
    this.#firstFailure ??= event;
    const first = this.#firstFailure;
    if (this.#outages.at(-1)?.first === first) return;
    const failedMs = Math.max(first.atMs - (first.hungMs ?? 0), this.#lastSuccessMs ?? 0);
    // Ignore failures during startup. Dry runs are exempt, since they start whenever a page is
    // opened.
    if (!this.#hasServed && !event.isDryRun && event.atMs - failedMs < startupMs) return;
    this.#outages.push({
      fromMs: this.#lastSuccessMs ?? failedMs,
      failedMs,
      first,
      toMs: undefined,
    });
  }

  #closeOutage(toMs: number): void {
    const last = this.#outages.at(-1);
    if (last !== undefined && last.toMs === undefined)
      this.#outages.splice(-1, 1, { ...last, toMs });
    this.#firstFailure = undefined;
  }
}

function endsAfter({ toMs }: Outage, atMs: number): boolean {
  return toMs === undefined || toMs > atMs;
}

/** Measures availability over a whole timeline. */
export function measureService(events: Iterable<TimelineEvent>): ServiceMeter {
  const meter = new ServiceMeter();
  for (const event of events) meter.add(event);
  return meter;
}
