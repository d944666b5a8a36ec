import { type Clock, withTimeout } from "@leaderlab/clock";
import { type ChainBackendLink, LndError } from "@leaderlab/lnd-node";

/** lnd's client tries a request ten times, and waits 0.5 s longer before each retry. */
const retryingMs = 22_500;

/** The settings of `--healthcheck.chainbackend.*`. */
interface ChainCheck {
  readonly intervalMs: number;
  readonly attempts: number;
  readonly timeoutMs: number;
  readonly backoffMs: number;
}

/**
 * A node's connection to its bitcoind. It costs nothing while bitcoind is up, because the node reads
 * the ledger directly. Mirrors: btcd rpcclient.Client, which sends one request at a time.
 */
export class BackendClient {
  readonly #link: ChainBackendLink;
  readonly #clock: Clock;
  /** Aborts when the node shuts down. */
  readonly #signal: AbortSignal;
  /** When the last queued request will have failed, and in which outage. */
  #queue = { outage: 0, endMs: 0 };
  #requestCount = 0;

  constructor(link: ChainBackendLink, clock: Clock, signal: AbortSignal) {
    this.#link = link;
    this.#clock = clock;
    this.#signal = signal;
  }

  /**
   * Returns undefined if bitcoind is up. Otherwise it waits for its return, and rejects with lnd's
   * error, after `context`, once this request and the earlier ones have used up their retries.
   */
  request(method: string, context = "", signal = this.#signal): Promise<void> | undefined {
    if (!this.#link.isDown) return undefined;
    const [nowMs, id] = [this.#clock.now(), ++this.#requestCount];
    const outage = this.#link.outageCount;
    const startMs = outage === this.#queue.outage ? Math.max(nowMs, this.#queue.endMs) : nowMs;
    this.#queue = { outage, endMs: startMs + retryingMs };
    const createError = () =>
      new LndError("backendUnreachable", context, method, id, this.#link.address);
    const waitForBackend = (late: AbortSignal) => this.#link.waitUntil("up", late);
    return withTimeout(this.#clock, this.#queue.endMs - nowMs, waitForBackend, {
      signal,
      createError,
    });
  }

  /**
   * Resolves once every attempt of a health check has failed, and rejects when the node shuts down.
   * The checks keep to their interval, but none is scheduled while bitcoind is up.
   */
  async waitForFailedCheck(check: ChainCheck): Promise<void> {
    const [clock, signal, { intervalMs }] = [this.#clock, this.#signal, check];
    const startMs = clock.now();
    do {
      await this.#link.waitUntil("down", signal);
      await clock.sleep(intervalMs - ((clock.now() - startMs) % intervalMs), signal);
    } while (await this.#passes(check));
  }

  /** Returns whether any attempt of a check reaches bitcoind in time. */
  async #passes({ attempts, timeoutMs, backoffMs }: ChainCheck): Promise<boolean> {
    const [clock, signal] = [this.#clock, this.#signal];
    const ask = async (late: AbortSignal) => this.request("uptime", "", late);
    for (let attempt = 1; attempt <= attempts; attempt++) {
      if (attempt > 1) await clock.sleep(backoffMs, signal);
      await withTimeout(clock, timeoutMs, ask, { signal }).catch(() => signal.throwIfAborted());
      if (!this.#link.isDown) return true;
    }
    return false;
  }
}
