import { setMaxListeners } from "node:events";
import { LinkedAbortController, poll, withTimeout } from "@leaderlab/clock";
import type { Endpoint, Reads } from "./endpoints/endpoint.ts";
import type { Deployment, DrillOptions } from "./model.ts";
import { Monitor, probeIntervalMs, type Sample } from "./monitor.ts";

const readTimeoutMs = 30_000;
/** The recent samples cover at least this long, and are at least this many for each address. */
const recent = { durationMs: 5000, count: 15 };
const catchUpTimeoutMs = 60_000;

/** Watches every node and client address of a deployment for the length of a drill. */
export class Observer {
  readonly deployment: Deployment;
  readonly options: DrillOptions;
  readonly nodes: readonly Monitor[];
  readonly clients: readonly Monitor[];
  readonly all: readonly Monitor[];
  /** What a pass does not cover. */
  readonly notTested = new Set<string>();
  readonly #stopped = new AbortController();
  /** An interruption ends the reads at once, but the probes go on until the drill has ended. */
  readonly #reads: LinkedAbortController;
  readonly #startMs: number;

  constructor(deployment: Deployment, options: DrillOptions) {
    const { clock, random } = options;
    this.deployment = deployment;
    this.options = options;
    this.#reads = new LinkedAbortController(options.signal, this.#stopped.signal);
    this.#startMs = clock.now();
    this.nodes = deployment.nodes.map(({ name, grpc }) => new Monitor(grpc, clock, name));
    this.clients = deployment.clients.map((endpoint) => new Monitor(endpoint, clock));
    this.all = [...this.nodes, ...this.clients];
    // Every probe under way listens to this signal.
    setMaxListeners(0, this.#stopped.signal);
    for (const monitor of this.all) void monitor.run(random, this.#stopped.signal);
  }

  /** The time up to which every probe has been answered or has failed. */
  get knownMs(): number {
    return Math.min(...this.all.map(({ knownMs }) => knownMs));
  }

  /** Returns the samples of the last five seconds in which no probe still hangs, and any later ones. */
  listRecent(monitor: Monitor): Sample[] {
    const { length } = monitor.since(this.knownMs - recent.durationMs);
    return monitor.samples.slice(-Math.max(length, recent.count));
  }

  /** Keeps only the recent samples. This bounds memory by the length of a round. */
  forgetOld(): void {
    for (const monitor of this.all) monitor.samples = this.listRecent(monitor);
  }

  /** Waits until there are enough recent samples, and every probe sent so far has completed. */
  async catchUp(signal: AbortSignal | undefined): Promise<void> {
    const untilMs = Math.max(this.options.clock.now(), this.#startMs + recent.durationMs);
    const isComplete = ({ knownMs, samples }: Monitor) =>
      knownMs >= untilMs && samples.length >= recent.count;
    await this.waitFor(() => this.all.every(isComplete), catchUpTimeoutMs, signal);
  }

  /** Describes the latest answer of each node and client address. */
  describe(): string[] {
    return this.all.map((monitor) => monitor.describe());
  }

  /** Waits until `find` returns something, for up to `timeoutMs`. */
  waitFor<T>(
    find: () => T | undefined | false,
    timeoutMs: number,
    signal: AbortSignal | undefined,
  ): Promise<T | undefined> {
    return poll(this.options.clock, find, { timeoutMs, intervalMs: probeIntervalMs, signal });
  }

  read<Name extends keyof Reads>(
    endpoint: Endpoint,
    method: Name,
    request: Reads[Name][0],
  ): Promise<Reads[Name][1]> {
    const { clock } = this.options;
    const { signal } = this.#reads;
    const read = (readSignal: AbortSignal) => endpoint.read(method, request, readSignal);
    return withTimeout(clock, readTimeoutMs, read, { signal });
  }

  stop(): void {
    this.#stopped.abort();
  }
}
