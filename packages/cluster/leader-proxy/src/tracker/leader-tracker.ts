import type { Clock } from "@leaderlab/clock";
import type { TrafficContract } from "@leaderlab/lnd-timing";
import type { Backend } from "./backend.ts";
import { BackendWatch } from "./backend-watch.ts";
import {
  type BackendActivation,
  type BackendStatus,
  chooseLeader,
  type ElectionView,
} from "./choose-leader.ts";
import { ElectionFinder, type ElectionOptions } from "./election-finder.ts";
import type { StateSource } from "./state-source.ts";
import { defaultTimings, type TrackerTimings } from "./tracker-timings.ts";

export interface LeaderTrackerOptions {
  /** At least one backend. Names must be unique. */
  readonly backends: readonly Backend[];
  readonly source: StateSource;
  readonly clock: Clock;
  /** Which states receive traffic. Default: `serving`. */
  readonly contract?: TrafficContract;
  /** Also watches the election in etcd. Without it, only the backends' states are used. */
  readonly election?: ElectionOptions;
  readonly timings?: Partial<TrackerTimings>;
}

/** The current leader. */
export interface Leadership {
  /** Undefined if no backend may receive traffic. */
  readonly leader: Backend | undefined;
  /** A human-readable reason. */
  readonly why: string;
  /** When the leader last changed, on the tracker's monotonic clock. */
  readonly sinceMs: number;
  readonly sinceUnixMs: number;
}

/** A change of leader. `from` or `to` is undefined if there was or is no leader. */
export interface LeaderChange {
  readonly from: Backend | undefined;
  readonly to: Backend | undefined;
  readonly why: string;
}

/**
 * Tracks the leader through each backend's State service and, optionally, the election in etcd. It
 * works over sockets or in memory, between calls to `start` and `stop`.
 */
export class LeaderTracker {
  readonly backends: readonly Backend[];
  /** @internal Returns the only backend that a fenced database serves, if that is known. */
  findFenceHolder: () => string | undefined = () => undefined;
  readonly #options: LeaderTrackerOptions;
  readonly #watches: readonly BackendWatch[];
  readonly #electionFinder: ElectionFinder | undefined;
  readonly #listeners = new Set<(change: LeaderChange) => void>();
  readonly #observationListeners = new Set<() => void>();
  #logicalTime = 0;
  #leadership: Leadership;
  #previousLeader: string | undefined;
  #newestActivation: BackendActivation | undefined;
  #changeCount = 0;
  #running: Promise<unknown> = Promise.resolve();

  constructor(options: LeaderTrackerOptions) {
    const { backends, source, clock, contract = "serving", election } = options;
    const timings = { ...defaultTimings, ...options.timings };
    const tick = () => ++this.#logicalTime;
    const onChange = () => this.#updateLeader();
    this.#options = options;
    this.backends = backends;
    this.#watches = backends.map(
      (backend) => new BackendWatch({ backend, source, clock, timings, contract, tick, onChange }),
    );
    const names = backends.map(({ name }) => name);
    this.#electionFinder =
      election && new ElectionFinder({ ...election, names, clock, timings, tick, onChange });
    this.#leadership = this.#createLeadership(undefined, "no response from any node yet");
  }

  get leadership(): Leadership {
    return this.#leadership;
  }

  get leader(): Backend | undefined {
    return this.#leadership.leader;
  }

  /** The status of each backend, in the order of `backends`. */
  get statuses(): readonly BackendStatus[] {
    return this.#watches.map(({ status }) => status);
  }

  /** The last known state of the election, or undefined if etcd is not watched. */
  get election(): ElectionView | undefined {
    return this.#electionFinder?.electionView;
  }

  /** The number of leader changes so far. */
  get changes(): number {
    return this.#changeCount;
  }

  start(): void {
    const watches = [
      ...this.#watches,
      ...(this.#electionFinder === undefined ? [] : [this.#electionFinder]),
    ];
    this.#running = Promise.all(watches.map((watch) => watch.run()));
  }

  /** Stops tracking and clears the leader. */
  async stop(): Promise<void> {
    for (const watch of this.#watches) watch.stop();
    this.#electionFinder?.stop();
    this.#switchTo(undefined, "the proxy is stopping");
    await this.#running;
  }

  /**
   * Checks with the leader's process that it is still serving. If so, any connection to it that was
   * opened before this call reaches that same process, not one that has since taken over its port.
   * Returns false on a timeout or if the leader changes meanwhile.
   */
  async confirm(leader: Backend): Promise<boolean> {
    const watch = this.#watches.find(({ backend }) => backend === leader);
    if (watch === undefined || this.leader !== leader) return false;
    return (await watch.confirm()) && this.leader === leader;
  }

  /** Subscribes to leader changes. Returns a function that unsubscribes. */
  onChange(listener: (change: LeaderChange) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Subscribes to all observations, even those that do not change the leader. Returns a function
   * that unsubscribes.
   */
  onObservation(listener: () => void): () => void {
    this.#observationListeners.add(listener);
    return () => this.#observationListeners.delete(listener);
  }

  #updateLeader(): void {
    const { contract = "serving" } = this.#options;
    const { statuses } = this;
    for (const { backend, activation } of statuses) {
      if (
        activation === undefined ||
        activation.after <= (this.#newestActivation?.activation.after ?? 0)
      )
        continue;
      this.#newestActivation = { name: backend.name, activation };
    }
    const { leader, why } = chooseLeader({
      statuses,
      newestActivation: this.#newestActivation,
      election: this.election,
      fenceHolder: this.findFenceHolder(),
      previous: this.#previousLeader,
      requiredState: contract === "serving" ? "SERVER_ACTIVE" : "past WAITING_TO_START",
    });
    if (leader !== undefined) this.#electionFinder?.commit();
    for (const listener of this.#observationListeners) listener();
    this.#switchTo(leader, why);
  }

  #switchTo(to: Backend | undefined, why: string): void {
    const from = this.leader;
    if (from === to) {
      this.#leadership = { ...this.#leadership, why };
      return;
    }
    this.#leadership = this.#createLeadership(to, why);
    this.#previousLeader = to?.name ?? this.#previousLeader;
    this.#changeCount += 1;
    for (const listener of this.#listeners) listener({ from, to, why });
  }

  #createLeadership(leader: Backend | undefined, why: string): Leadership {
    const { clock } = this.#options;
    return { leader, why, sinceMs: clock.now(), sinceUnixMs: clock.unixNow() };
  }
}
