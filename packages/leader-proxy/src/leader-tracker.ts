import type { Clock } from "@leaderlab/clock";
import type { EtcdClient } from "@leaderlab/election";
import type { TrafficContract } from "@leaderlab/lnd-timing";
import type { Backend } from "./backend.ts";
import { BackendWatch } from "./backend-watch.ts";
import {
  type BackendActivation,
  type BackendStatus,
  chooseLeader,
  type ElectionView,
} from "./choose-leader.ts";
import { ElectionWatch } from "./election-watch.ts";
import type { StateSource } from "./state-source.ts";
import { defaultTimings, type TrackerTimings } from "./tracker-timings.ts";

export interface LeaderTrackerOptions {
  /** At least one; names are unique. */
  readonly backends: readonly Backend[];
  readonly source: StateSource;
  readonly clock: Clock;
  /** Default `serving`. */
  readonly contract?: TrafficContract;
  /** Watches the election itself; if absent, only the backends' states count. The caller closes the client. */
  readonly election?: { readonly client: EtcdClient; readonly prefix: string };
  readonly timings?: Partial<TrackerTimings>;
}

/** The current leader. */
export interface Leadership {
  /** Undefined: no backend gets traffic. */
  readonly leader: Backend | undefined;
  /** In words. */
  readonly why: string;
  /** Since when, on the tracker's clock and as Unix milliseconds. */
  readonly sinceMs: number;
  readonly sinceUnixMs: number;
}

/** A change of the leader; there may be none afterwards. */
export interface LeaderChange {
  readonly from: Backend | undefined;
  readonly to: Backend | undefined;
  readonly why: string;
}

/**
 * Finds the leader, through the State service of every backend and, if given, the election in etcd, and reports every
 * change. It runs from `start` to `stop`, on sockets and in memory alike.
 */
export class LeaderTracker {
  readonly backends: readonly Backend[];
  readonly #options: LeaderTrackerOptions;
  readonly #watches: readonly BackendWatch[];
  readonly #election: ElectionWatch | undefined;
  readonly #listeners = new Set<(change: LeaderChange) => void>();
  readonly #changeListeners = new Set<() => void>();
  #evidence = 0;
  #leadership: Leadership;
  #previous: string | undefined;
  #newestActivation: BackendActivation | undefined;
  #changes = 0;
  #running: Promise<unknown> = Promise.resolve();

  constructor(options: LeaderTrackerOptions) {
    const { backends, source, clock, contract = "serving", election } = options;
    const timings = { ...defaultTimings, ...options.timings };
    const tick = () => ++this.#evidence;
    const onChange = () => this.#decide();
    this.#options = options;
    this.backends = backends;
    this.#watches = backends.map(
      (backend) => new BackendWatch({ backend, source, clock, timings, contract, tick, onChange }),
    );
    this.#election = election && new ElectionWatch({ ...election, clock, timings, tick, onChange });
    this.#leadership = this.#since(undefined, "no response from any node yet");
  }

  get leadership(): Leadership {
    return this.#leadership;
  }

  get leader(): Backend | undefined {
    return this.#leadership.leader;
  }

  /** The status of each backend, in their order. */
  get statuses(): readonly BackendStatus[] {
    return this.#watches.map(({ status }) => status);
  }

  /** The known state of the election; undefined when etcd is not watched. */
  get election(): ElectionView | undefined {
    return this.#election?.electionView;
  }

  /** How often the leader changed. */
  get changes(): number {
    return this.#changes;
  }

  /** @deprecated Use `statuses`. */
  get standings(): readonly BackendStatus[] {
    return this.statuses;
  }

  /** @deprecated Use `changes`. */
  get turns(): number {
    return this.changes;
  }

  /** @deprecated Use `onChange`. */
  onTurn(listener: (change: LeaderChange) => void): () => void {
    return this.onChange(listener);
  }

  /** @deprecated Use `onObservation`. */
  onNews(listener: () => void): () => void {
    return this.onObservation(listener);
  }

  start(): void {
    const watches = [...this.#watches, ...(this.#election === undefined ? [] : [this.#election])];
    this.#running = Promise.all(watches.map((watch) => watch.run()));
  }

  /** Stops following; from now on there is no leader. */
  async stop(): Promise<void> {
    for (const watch of this.#watches) watch.stop();
    this.#election?.stop();
    this.#switchTo(undefined, "the proxy stops");
    await this.#running;
  }

  /**
   * Asks the leader's process now whether it still serves. A connection to the leader that existed before this call,
   * and is used when it returns true, reaches that very process and no other that has taken the port. False when it
   * does not answer in time, or the leader changes meanwhile.
   */
  async confirm(leader: Backend): Promise<boolean> {
    const watch = this.#watches.find(({ backend }) => backend === leader);
    if (watch === undefined || this.leader !== leader) return false;
    return (await watch.confirm()) && this.leader === leader;
  }

  /** Calls back when the leader changes; the returned function ends that. */
  onChange(listener: (change: LeaderChange) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Calls back whenever there is new information, also when the leader stays the same. */
  onObservation(listener: () => void): () => void {
    this.#changeListeners.add(listener);
    return () => this.#changeListeners.delete(listener);
  }

  #decide(): void {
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
      previous: this.#previous,
      wanted: contract === "serving" ? "SERVER_ACTIVE" : "past WAITING_TO_START",
    });
    for (const listener of this.#changeListeners) listener();
    this.#switchTo(leader, why);
  }

  #switchTo(to: Backend | undefined, why: string): void {
    const from = this.leader;
    if (from === to) {
      this.#leadership = { ...this.#leadership, why };
      return;
    }
    this.#leadership = this.#since(to, why);
    this.#previous = to?.name ?? this.#previous;
    this.#changes += 1;
    for (const listener of this.#listeners) listener({ from, to, why });
  }

  #since(leader: Backend | undefined, why: string): Leadership {
    const { clock } = this.#options;
    return { leader, why, sinceMs: clock.now(), sinceUnixMs: clock.unixNow() };
  }
}
