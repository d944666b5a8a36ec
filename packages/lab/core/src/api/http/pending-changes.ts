import { once } from "node:events";
import { type Clock, ignoreTimeout, withTimeout } from "@leaderlab/clock";
import type { RequestHandler } from "express";

const drainTimeoutMs = 5000;

/** Tracks the requests that change the lab, so that a lab that has to stop can tell them why. */
export class PendingChanges {
  readonly #responses = new Set<Promise<unknown>>();

  readonly track: RequestHandler = (request, response, next) => {
    if (request.method !== "GET") {
      const closed = once(response, "close").catch(() => {});
      this.#responses.add(closed);
      void closed.then(() => this.#responses.delete(closed));
    }
    next();
  };

  /** Waits up to 5 s until every pending request has its response. */
  async drain(clock: Clock): Promise<void> {
    await withTimeout(clock, drainTimeoutMs, (signal) =>
      Promise.race([Promise.all(this.#responses), once(signal, "abort")]),
    ).catch(ignoreTimeout);
  }
}
