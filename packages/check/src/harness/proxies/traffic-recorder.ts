import { type Clock, poll } from "@leaderlab/clock";
import type { ProxyEndpoints } from "./proxy-endpoints.ts";
import { type Protocol, type RequestResult, requestGetInfo } from "./requests.ts";
import { type OpenStream, openStreams } from "./streams.ts";

const requestIntervalMs = 400;
/** Each millisecond of event loop lag adds `factor` ms to the request interval, up to `maxMs`. */
const backoff = { factor: 10, maxMs: 1600 };
/** The limit for each protocol. Requests overlap, so that one that hangs does not delay the next. */
const maxInFlight = 64;

/** Sends requests through a proxy, and records what its clients see. */
export class TrafficRecorder {
  readonly endpoints: ProxyEndpoints;
  readonly clock: Clock;
  readonly startMs: number;
  readonly responses: RequestResult[] = [];
  readonly streams: OpenStream[] = [];
  readonly #stopController = new AbortController();
  readonly #requestLoops: Promise<unknown>[] = [];

  constructor(endpoints: ProxyEndpoints, clock: Clock) {
    this.endpoints = endpoints;
    this.clock = clock;
    this.startMs = clock.now();
  }

  get protocols(): readonly Protocol[] {
    return (["grpc", "rest"] as const).filter((item) => this.endpoints[item] !== undefined);
  }

  /**
   * Starts sending requests, each over a new connection. With `backsOff`, a busy process sends fewer,
   * because their handshakes would pile up and stall the nodes.
   */
  start({ backsOff = false } = {}): void {
    for (const protocol of this.protocols)
      this.#requestLoops.push(this.#sendRequests(protocol, backsOff));
  }

  openStreams(): void {
    this.streams.push(...openStreams(this.endpoints, this.clock));
  }

  async #sendRequests(protocol: Protocol, backsOff: boolean): Promise<void> {
    const endpoint = this.endpoints[protocol];
    if (endpoint === undefined) return;
    const { clock } = this;
    const { signal } = this.#stopController;
    const inFlight = new Set<Promise<void>>();
    while (!signal.aborted) {
      if (inFlight.size < maxInFlight) {
        const request = requestGetInfo(protocol, endpoint, clock).then((response) => {
          this.responses.push(response);
        });
        inFlight.add(request);
        void request.then(() => inFlight.delete(request));
      }
      const dueMs = clock.now() + requestIntervalMs;
      await clock.sleep(requestIntervalMs, signal).catch(() => {});
      const extraMs = Math.min(backoff.maxMs, backoff.factor * (clock.now() - dueMs));
      if (backsOff && extraMs > 0) await clock.sleep(extraMs, signal).catch(() => {});
    }
    await Promise.all(inFlight);
  }

  /** Waits for a matching response on each protocol, sent after `sinceMs`. Returns false on timeout. */
  async until(
    predicate: (response: RequestResult) => boolean,
    { sinceMs, limitMs }: { readonly sinceMs: number; readonly limitMs: number },
  ): Promise<boolean> {
    const hasMatch = (protocol: Protocol) =>
      this.responses.some(
        (response) =>
          response.protocol === protocol && response.fromMs >= sinceMs && predicate(response),
      );
    const isDone = () => this.protocols.every(hasMatch);
    return (await poll(this.clock, isDone, { timeoutMs: limitMs })) === true;
  }

  async stop(): Promise<void> {
    this.#stopController.abort();
    await Promise.all(this.#requestLoops);
    for (const stream of this.streams) stream.close();
  }
}
