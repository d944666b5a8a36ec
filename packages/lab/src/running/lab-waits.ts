import { type Clock, withTimeout } from "@leaderlab/clock";
import {
  awaitCondition,
  type Cluster,
  type ClusterNode,
  findLeader,
  isHeld,
  isServing,
  type WaitUntil,
} from "@leaderlab/cluster";
import { conflict } from "../nodes/conflict.ts";

/** How long a node may take to serve once the leases before it have expired. */
const startTimeoutMs = 30_000;
/** How long an action may take in real time. A partitioned leader takes 35 s to stop. */
const actionTimeoutMs = 60_000;

/** Waits for a lab's nodes. On a virtual clock, it makes the time pass that they need. */
export class LabWaits {
  readonly #cluster: Cluster;
  readonly #realClock: Clock;
  readonly #isVirtual: boolean;
  /** The step in progress, which concurrent waits share. */
  #step: Promise<void> | undefined;

  constructor(cluster: Cluster, realClock: Clock, isVirtual: boolean) {
    this.#cluster = cluster;
    this.#realClock = realClock;
    this.#isVirtual = isVirtual;
  }

  get #failoverTimeoutMs(): number {
    return this.#cluster.sessionTtlSeconds * 1000 + startTimeoutMs;
  }

  readonly until: WaitUntil = async (predicate, signal) => {
    const { time, clock } = this.#cluster;
    if (!this.#isVirtual) return awaitCondition(this.#cluster, predicate, signal);
    const deadlineMs = clock.now() + this.#failoverTimeoutMs;
    while (!predicate()) {
      signal.throwIfAborted();
      if (clock.now() > deadlineMs) throw this.#createTimeoutError();
      // Another operation may be running the clock for the moment.
      this.#step ??= (
        time.speed === 0 ? time.step() : this.#realClock.sleep(10, this.#cluster.peers.signal)
      ).finally(() => {
        this.#step = undefined;
      });
      await this.#step;
    }
  };

  /** Advances a virtual clock between polls of a condition that emits no timeline event. */
  readonly passTime = async (): Promise<void> => {
    if (!this.#isVirtual || this.#cluster.time.speed !== 0) return;
    this.#step ??= this.#cluster.advance(250).finally(() => {
      this.#step = undefined;
    });
    await this.#step;
  };

  /** Waits until clients reach a leader that serves. */
  async forLeader(): Promise<void> {
    await this.#withTimeout(() => this.#isReachable(findLeader(this.#cluster)));
  }

  /** Waits until a node that was just started serves, stands by, is held or has exited. */
  async forStart(node: ClusterNode): Promise<void> {
    const cluster = this.#cluster;
    if (!cluster.nodes.includes(node)) return;
    const isAhead = (other: ClusterNode) =>
      other.isUp && other.keyRevision > 0 && other.keyRevision < node.keyRevision;
    await this.#withTimeout(() => {
      if (isHeld(node)) return true;
      if (node === findLeader(cluster)) return this.#isReachable(node);
      return isServing(node) || cluster.nodes.some(isAhead);
    });
  }

  /** Waits for an action on a process, such as `stop of lnd-1`. */
  async forAction(description: string, work: Promise<unknown>): Promise<void> {
    const message = `${description} is still in progress; check that the node and the clock are not paused`;
    const limited = withTimeout(this.#realClock, actionTimeoutMs, work, {
      createError: () => conflict(message),
    });
    await (this.#isVirtual ? this.#cluster.finish(limited) : limited);
  }

  #isReachable(node: ClusterNode | undefined): boolean {
    const { proxy } = this.#cluster;
    return isServing(node) && (proxy === undefined || proxy.leader === node?.name);
  }

  #withTimeout(predicate: () => boolean): Promise<void> {
    return withTimeout(
      this.#realClock,
      this.#failoverTimeoutMs,
      (signal) => this.until(predicate, signal),
      {
        signal: this.#cluster.peers.signal,
        createError: () => this.#createTimeoutError(),
      },
    );
  }

  #createTimeoutError(): Error {
    const states = this.#cluster.nodes.map(
      ({ name, isPaused, state, status }) =>
        `${name} is ${isPaused ? "paused" : (state ?? status)}`,
    );
    return conflict(
      `gave up waiting for a node after ${this.#failoverTimeoutMs / 1000} s: ${states.join(", ")}. Check that a node, etcd and the clock are running, and that no fault is in the way.`,
    );
  }
}
