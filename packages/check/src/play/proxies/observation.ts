import type { Clock } from "@leaderlab/clock";
import { type Answer, ask, type Protocol } from "./answers.ts";
import type { ProxyEndpoints } from "./proxy-endpoints.ts";
import { type OpenStream, openStreams } from "./streams.ts";

/** The interval between two requests of a protocol. */
const periodMs = 400;
/** The maximum number of pending requests for each protocol: hanging ones do not keep others from being sent. */
const maxUnderWay = 64;

/** Everything that clients of a proxy have seen so far. */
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

  /** The protocols that the proxy has a port for. */
  get protocols(): readonly Protocol[] {
    return (["grpc", "rest"] as const).filter((one) => this.endpoints[one] !== undefined);
  }

  /** Starts sending requests, each over a new connection. */
  start(): void {
    for (const protocol of this.protocols) this.#running.push(this.#askOn(protocol));
  }

  /** Opens streams to the node that currently responds. */
  openStreams(): void {
    this.streams.push(...openStreams(this.endpoints, this.clock));
  }

  async #askOn(protocol: Protocol): Promise<void> {
    const endpoint = this.endpoints[protocol];
    if (endpoint === undefined) return;
    const { clock } = this;
    const { signal } = this.#stopping;
    const underWay = new Set<Promise<void>>();
    while (!signal.aborted) {
      if (underWay.size < maxUnderWay) {
        const one = ask(protocol, endpoint, clock).then((answer) => {
          this.answers.push(answer);
        });
        underWay.add(one);
        void one.then(() => underWay.delete(one));
      }
      await clock.sleep(periodMs, signal).catch(() => {});
    }
    await Promise.all(underWay);
  }

  /** Waits until every protocol has a matching answer to a request sent after `sinceMs`; gives up after the limit. */
  async until(
    isIt: (answer: Answer) => boolean,
    { sinceMs, limitMs }: { readonly sinceMs: number; readonly limitMs: number },
  ): Promise<boolean> {
    const { clock } = this;
    const untilMs = clock.now() + limitMs;
    const has = (protocol: Protocol) =>
      this.answers.some(
        (answer) => answer.protocol === protocol && answer.fromMs >= sinceMs && isIt(answer),
      );
    while (!this.protocols.every(has)) {
      if (clock.now() >= untilMs) return false;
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
