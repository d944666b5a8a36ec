import type { Clock, Timer } from "@leaderlab/clock";
import type { Channel, Htlc } from "@leaderlab/ledger";
import type { Collections } from "../htlc/collections.ts";
import type { InvoiceRecord } from "./invoice-record.ts";
import { PollForecast } from "./poll-forecast.ts";

/** Windows count ticks instead of elapsed time, so a blocked event loop does not shorten them. */
const tickMs = 20;

/** How long a window waits for a lookup, in milliseconds. */
const durations = {
  default: 400,
  /** A subscriber is waiting for the outcome. */
  subscribed: 200,
  /** The next command of a script has to start a process first. */
  afterLncli: 2000,
  /** Concurrent lookups and an immediate retry meet the stage too. lnd batches commitments for 50 ms. */
  afterLookup: 60,
} as const;

type ClockName = "app" | "node";

/** An HTLC that pays a released invoice. */
export interface IncomingHtlc {
  readonly channelId: string;
  readonly htlc: Htlc;
}

interface Window {
  /** Counts the windows in the order in which they were opened. */
  readonly number: number;
  readonly htlcs: readonly IncomingHtlc[];
  /** Its age in milliseconds on each clock. */
  readonly ages: Record<ClockName, number>;
  /** The age at which it closes, unless a poll is due later. */
  endMs: number;
  /** The age by which a polling app will have looked the invoice up. */
  pollMs: number;
  wasSeen: boolean;
  /** Whether a counterparty call, such as `pay`, is waiting for it to close. */
  isAwaited: boolean;
}

/** The dependencies of `ReleaseWindows`. */
export interface ReleaseWindowsDeps {
  readonly collections: Pick<Collections, "clock" | "msSinceLncli" | "skipsStage">;
  /** The node's clock. Advancing it closes the windows too. */
  readonly clock: Pick<Clock, "setTimer">;
  readonly hasSubscribers: () => boolean;
  readonly onClose: (hash: string) => void;
}

/**
 * Keeps each released invoice from being finalized for a moment. Real lnd needs that time for an
 * exchange of commitments, so a lookup right after a payment finds it released. The ledger needs no
 * time, so a window waits for that lookup instead, and closes soon if none comes. Until then, the
 * node reports the invoice's HTLCs as pending in their channels.
 */
export class ReleaseWindows {
  readonly #deps: ReleaseWindowsDeps;
  readonly #windows = new Map<string, Window>();
  readonly #polls = new PollForecast();
  /** The notifications that wait for the windows up to a number, oldest first. */
  readonly #deferred: { readonly number: number; readonly publish: () => void }[] = [];
  #openedCount = 0;
  #timers: readonly Timer[] = [];

  constructor(deps: ReleaseWindowsDeps) {
    this.#deps = deps;
  }

  has(hash: string): boolean {
    return this.#windows.has(hash);
  }

  open(hash: string, htlcs: readonly IncomingHtlc[]): void {
    const { collections, clock, hasSubscribers } = this.#deps;
    if (collections.clock === undefined || collections.skipsStage) return;
    const usualMs = hasSubscribers() ? durations.subscribed : durations.default;
    const endMs = collections.msSinceLncli < durations.afterLncli ? durations.afterLncli : usualMs;
    const pollMs = this.#polls.waitMs;
    this.#windows.set(hash, {
      number: ++this.#openedCount,
      htlcs,
      ages: { app: 0, node: 0 },
      endMs,
      pollMs,
      wasSeen: false,
      isAwaited: false,
    });
    if (this.#timers.length > 0) return;
    this.#timers = [
      this.#startTicking(collections.clock, "app"),
      this.#startTicking(clock, "node"),
    ];
  }

  /** Records that the app has created an invoice, which it may be about to poll. */
  noteCreated(): void {
    if (!this.#deps.hasSubscribers()) this.#polls.noteCreated();
  }

  /** Records that a client has read an invoice. Only the app's own lookups count as polls. */
  noteLookup({ hash, state }: InvoiceRecord, isPoll: boolean): void {
    const nowMs = this.#deps.collections.clock?.now();
    if (isPoll && nowMs !== undefined) this.#polls.noteLookup(hash, state === "OPEN", nowMs);
    const window = this.#windows.get(hash);
    if (window === undefined || window.wasSeen || state !== "PENDING_SETTLE") return;
    if (isPoll && window.isAwaited) this.#polls.noteHit();
    Object.assign(window, {
      wasSeen: true,
      pollMs: 0,
      endMs: getAgeMs(window) + durations.afterLookup,
    });
    this.#closeIfOver(hash, window);
  }

  /** Records that a client has read the channels, which ends the wait for a first lookup. */
  noteBalanceRead(): void {
    for (const window of this.#windows.values())
      window.endMs = Math.min(window.endMs, getAgeMs(window) + durations.afterLookup);
  }

  /** Returns a channel as the node reports it. Closes are never delayed. */
  view(channel: Channel): Channel {
    const htlcs = [...this.#windows.values()]
      .flatMap((window) => window.htlcs)
      .flatMap(({ channelId, htlc }) => (channelId === channel.id ? htlc : []));
    return htlcs.length === 0 || channel.closing ? channel : channel.beforeSettling(htlcs);
  }

  /** Calls `publish` once the windows that are open now have closed, and `view` shows their payments. */
  defer(publish: () => void): void {
    if (this.#windows.size === 0) publish();
    else this.#deferred.push({ number: this.#openedCount, publish });
  }

  /** Publishes what was deferred before the window with this number opened. By default, that is everything. */
  flush(number = Number.POSITIVE_INFINITY): void {
    while ((this.#deferred[0]?.number ?? number) < number) this.#deferred.shift()?.publish();
  }

  /** Closes a window as soon as no poll is due. */
  fastForward(hash: string): void {
    const window = this.#windows.get(hash);
    if (window === undefined) return;
    window.isAwaited = true;
    this.#closeIfOver(hash, window);
  }

  /** Drops all windows, without reporting them as closed. */
  clear(): void {
    this.#windows.clear();
    this.#deferred.length = 0;
    this.#stopTicking();
  }

  #closeIfOver(hash: string, window: Window): void {
    const { endMs, pollMs, wasSeen, isAwaited } = window;
    if (getAgeMs(window) < Math.max(pollMs, isAwaited ? 0 : endMs)) return;
    this.#windows.delete(hash);
    if (!wasSeen) this.#polls.noteMiss(hash, pollMs > 0, this.#deps.collections.clock?.now() ?? 0);
    if (this.#windows.size === 0) this.#stopTicking();
    this.#deps.onClose(hash);
    this.flush(this.#windows.values().next().value?.number);
  }

  #startTicking(clock: Pick<Clock, "setTimer">, name: ClockName): Timer {
    const timer = clock.setTimer(tickMs, () => {
      timer.reset(tickMs);
      for (const [hash, window] of this.#windows) {
        window.ages[name] += tickMs;
        this.#closeIfOver(hash, window);
      }
    });
    return timer;
  }

  #stopTicking(): void {
    for (const timer of this.#timers) timer.cancel();
    this.#timers = [];
  }
}

/** Returns a window's age. An awaited window ignores the node's clock, which the waiting call may advance. */
function getAgeMs({ ages, isAwaited }: Window): number {
  return isAwaited ? ages.app : Math.max(ages.app, ages.node);
}
