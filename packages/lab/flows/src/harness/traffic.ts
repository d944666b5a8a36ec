import type { AppUser } from "../model/operations.ts";
import type { App } from "./app.ts";
import { awaitEnd, clock, mayFail } from "./real-time.ts";

/** The pause between two rounds of requests. It doubles after each. */
const firstIntervalMs = 40;
const maxIntervalMs = 320;
/** How long a round may delay a step of the flow. An app may hold a request until a payment has ended. */
const roundTimeoutMs = 1000;

/**
 * Lets users read their balance and make their further requests, again and again. Many apps finish a
 * payment in such a request, on a code path of its own.
 */
export class Traffic {
  readonly #app: App;
  #stopped = new AbortController();
  #loops: Promise<unknown> = Promise.resolve();

  constructor(app: App) {
    this.#app = app;
  }

  /** Lets these users ask, too, until `stop`. */
  start(users: readonly AppUser[]): void {
    const { signal } = this.#stopped;
    const loops = users.map((user) => mayFail(this.#keepAsking(user, signal)));
    this.#loops = Promise.all([this.#loops, ...loops]);
  }

  /** Resolves when the requests that are under way have ended. */
  async stop(): Promise<void> {
    const loops = this.#loops;
    this.#stopped.abort();
    this.#stopped = new AbortController();
    this.#loops = Promise.resolve();
    await awaitEnd(roundTimeoutMs, loops, this.#app.signal);
  }

  /** Lets these users ask once, right now. */
  ask(users: readonly AppUser[]): Promise<void> {
    const rounds = Promise.all(users.map((user) => this.#askTwice(user)));
    return awaitEnd(roundTimeoutMs, rounds, this.#app.signal);
  }

  async #keepAsking(user: AppUser, stopped: AbortSignal): Promise<void> {
    let intervalMs = firstIntervalMs;
    while (!this.#app.signal.aborted) {
      await this.#askTwice(user);
      await clock.sleep(intervalMs, stopped);
      intervalMs = Math.min(2 * intervalMs, maxIntervalMs);
    }
  }

  /** Makes each request twice at once, as from two tabs. Only the balances afterwards are judged. */
  async #askTwice({ requests, reads }: AppUser): Promise<void> {
    if (!this.#app.isRunning) return;
    await Promise.allSettled([...reads, ...reads].map((name) => requests[name]?.()));
  }
}
