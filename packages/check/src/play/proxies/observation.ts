import type { Clock } from "@leaderlab/clock";
import { type Answer, type Protocol, requestGetInfo } from "./answers.ts";
import type { ProxyEndpoints } from "./proxy-endpoints.ts";
import { type OpenStream, openStreams } from "./streams.ts";

/** The interval between requests on each protocol. */
const periodMs = 400;
/**
 * The most requests in flight per protocol. Requests overlap, so that a hanging one does not block
 * the next.
 */
const maxInFlight = 64;

/** Sends requests through a proxy, and records what its clients see. */
export class Observation {
  readonly endpoints: ProxyEndpoints;
  readonly clock: Clock;
  readonly beganMs: number;
  readonly answers: Answer[] = [];
  readonly streams: OpenStream[] = [];
  readonly #stopping = new AbortController();
  readonly #running: Promise<unknown>[] = [];

  constructor(endpoints: ProxyEndpoints, clock: Clock) {
    this.endpoints = endpoints;
    this.clock = clock;
    this.beganMs = clock.now();
  }

  /** The protocols that the proxy listens for. */
  get protocols(): readonly Protocol[] {
    return (["grpc", "rest"] as const).filter((one) => this.endpoints[one] !== undefined);
  }

  /** Starts sending requests, each over a new connection. */
  start(): void {
    for (const protocol of this.protocols) this.#running.push(this.#sendRequests(protocol));
  }

  /** Opens streams to the node that currently responds. */
  openStreams(): void {
    this.streams.push(...openStreams(this.endpoints, this.clock));
  }

  async #sendRequests(protocol: Protocol): Promise<void> {
    const endpoint = this.endpoints[protocol];
    if (endpoint === undefined) return;
    const { clock } = this;
    const { signal } = this.#stopping;
    const inFlight = new Set<Promise<void>>();
    while (!signal.aborted) {
      if (inFlight.size < maxInFlight) {
        const one = requestGetInfo(protocol, endpoint, clock).then((answer) => {
          this.answers.push(answer);
        });
        inFlight.add(one);
        void one.then(() => inFlight.delete(one));
      }
      await clock.sleep(periodMs, signal).catch(() => {});
    }
    await Promise.all(inFlight);
  }

  /**
   * Waits until each protocol has a matching response to a request sent after `sinceMs`. Returns
   * false on timeout.
   */
  async until(
    predicate: (answer: Answer) => boolean,
    { sinceMs, limitMs }: { readonly sinceMs: number; readonly limitMs: number },
  ): Promise<boolean> {
    const { clock } = this;
    const deadlineMs = clock.now() + limitMs;
    const has = (protocol: Protocol) =>
      this.answers.some(
        (answer) => answer.protocol === protocol && answer.fromMs >= sinceMs && predicate(answer),
      );
    while (!this.protocols.every(has)) {
      if (clock.now() >= deadlineMs) return false;
      await clock.sleep(50);
    }
    return true;
  }

  /** Stops the requests, waits for pending ones, and closes the remaining streams. */
  async stop(): Promise<void> {
    this.#stopping.abort();
    await Promise.all(this.#running);
    for (const stream of this.streams) stream.close();
  }
}
