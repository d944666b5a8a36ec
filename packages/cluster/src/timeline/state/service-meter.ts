import type { TimelineEvent } from "../timeline-event.ts";
import { countFirst } from "./count-first.ts";

/** The result of one invoice. */
type InvoiceEvent = Extract<TimelineEvent, { kind: "invoiceAdded" | "invoiceFailed" }>;

/** A time in which no invoice got through. */
export interface Outage {
  /** The last success before it; `failedMs` if there was none. */
  readonly fromMs: number;
  /** When the first invoice that failed or hung was sent. */
  readonly failedMs: number;
  /** That invoice's result. */
  readonly first: InvoiceEvent;
  /** The next success; undefined while the outage lasts. */
  readonly toMs: number | undefined;
}

/** Probes and proxies may take this long to find the first leader of a new cluster. */
const startupMs = 20_000;

/**
 * Measures service as customers feel it. An outage lasts from one successful invoice to the next, if one failed or hung
 * in between. What the nodes report does not count: a leader that is cut off from its database is still
 * SERVER_ACTIVE.
 */
export class ServiceMeter {
  readonly #outages: Outage[] = [];
  #lastSuccessMs: number | undefined;
  /** The first failure since the last success. */
  #failure: InvoiceEvent | undefined;
  #hasServed = false;

  /** Oldest first. */
  get outages(): readonly Outage[] {
    return this.#outages;
  }

  /** Whether any invoice got through. */
  get hasServed(): boolean {
    return this.#hasServed;
  }

  /** Takes the next event of a timeline. */
  add(event: TimelineEvent): void {
    if (event.kind === "invoiceFailed") this.#fail(event);
    else if (event.kind === "invoiceAdded") {
      if (event.hungMs !== undefined) this.#fail(event);
      this.#close(event.atMs);
      this.#lastSuccessMs = event.atMs;
      this.#hasServed = true;
    } else if (event.kind === "invoicesPaused") {
      this.#close(event.atMs);
      this.#lastSuccessMs = undefined;
    }
  }

  /** The outage that a customer is in at a moment. */
  at(atMs: number): Outage | undefined {
    const last = this.#outages[this.#countUntil(atMs) - 1];
    return last !== undefined && lastsBeyond(last, atMs) ? last : undefined;
  }

  /** The outages up to a moment; one that ends later is still open. */
  until(atMs: number): readonly Outage[] {
    return this.#outages
      .slice(0, this.#countUntil(atMs))
      .map((outage) => (lastsBeyond(outage, atMs) ? { ...outage, toMs: undefined } : outage));
  }

  /** The longest outage of a run that ends at `endMs`; 0 without one. */
  longestMs(endMs: number): number {
    return this.#outages.reduce(
      (most, { fromMs, toMs = endMs }) => Math.max(most, toMs - fromMs),
      0,
    );
  }

  #countUntil(atMs: number): number {
    return countFirst(this.#outages, ({ failedMs }) => failedMs <= atMs);
  }

  #fail(event: InvoiceEvent): void {
    this.#failure ??= event;
    const first = this.#failure;
    if (this.#outages.at(-1)?.first === first) return;
    const failedMs = Math.max(first.atMs - (first.hungMs ?? 0), this.#lastSuccessMs ?? 0);
    // Dry runs begin whenever a page is opened, not with the cluster.
    if (!this.#hasServed && !event.isDryRun && event.atMs - failedMs < startupMs) return;
    this.#outages.push({
      fromMs: this.#lastSuccessMs ?? failedMs,
      failedMs,
      first,
      toMs: undefined,
    });
  }

  #close(toMs: number): void {
    const last = this.#outages.at(-1);
    if (last !== undefined && last.toMs === undefined)
      this.#outages.splice(-1, 1, { ...last, toMs });
    this.#failure = undefined;
  }
}

function lastsBeyond({ toMs }: Outage, atMs: number): boolean {
  return toMs === undefined || toMs > atMs;
}

/** The service in a whole timeline. */
export function measureService(events: Iterable<TimelineEvent>): ServiceMeter {
  const meter = new ServiceMeter();
  for (const event of events) meter.add(event);
  return meter;
}
