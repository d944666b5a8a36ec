import { FaultError } from "@leaderlab/cluster-faults";
import type { ManagedEtcd, ManagedMember } from "../runtimes/cluster-runtime.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { Server } from "./cluster-process.ts";
import { createSerializer } from "./create-serializer.ts";

/** Signals etcd as a whole, and records its changes. Concurrent calls run one at a time, in order. */
export class EtcdServer implements Server {
  readonly name = "etcd";
  isPaused = false;
  /** Returns the etcd, or throws a FaultError if it is not the built-in one. */
  readonly #requireManaged: () => ManagedEtcd;
  readonly #timeline: Timeline;
  readonly #getMembers: () => readonly ManagedMember[] | undefined;
  readonly #serialize = createSerializer();
  #isDraining = false;
  /** Whether etcd was last stopped as a whole. Some of its members may have been started since. */
  #wasStopped = false;

  constructor(
    requireManaged: () => ManagedEtcd,
    timeline: Timeline,
    getMembers: () => readonly ManagedMember[] | undefined,
  ) {
    this.#requireManaged = requireManaged;
    this.#timeline = timeline;
    this.#getMembers = getMembers;
  }

  /** Whether etcd, or any of its members, accepts connections. A graceful shutdown ends that at once. */
  get isListening(): boolean {
    return this.#getMembers()?.some(({ isRunning }) => isRunning) ?? !this.#wasStopped;
  }

  get isRunning(): boolean {
    return this.isListening || this.#isDraining;
  }

  async kill(): Promise<void> {
    // A graceful shutdown occupies the queue until the process exits.
    if (this.#isDraining) await this.#requireManaged().stop();
    await this.#serialize(() => this.#stop(false));
  }

  stop(): Promise<void> {
    return this.#serialize(() => this.#stop(true));
  }

  start(): Promise<void> {
    return this.#serialize(() => this.#start());
  }

  pause(): Promise<void> {
    return this.#serialize(() => this.#setPaused(true));
  }

  resume(): Promise<void> {
    return this.#serialize(() => this.#setPaused(false));
  }

  async wipe(): Promise<void> {
    const etcd = this.#requireManaged();
    if (etcd.wipe === undefined) throw new FaultError("this etcd cannot be wiped");
    await this.kill();
    await etcd.wipe();
  }

  /** Restarts etcd from a dump. */
  load(dump: string, onLoaded: () => void): Promise<void> {
    return this.#serialize(async () => {
      const etcd = this.#requireManaged();
      if (etcd.loadOnNextStart === undefined) {
        throw new FaultError("loading a dump requires an etcd on real sockets");
      }
      etcd.loadOnNextStart(dump);
      await this.#stop(false);
      await this.#start();
      onLoaded();
    });
  }

  async #stop(isGraceful: boolean): Promise<void> {
    const etcd = this.#requireManaged();
    if (this.#wasStopped && !this.isListening) return;
    if (isGraceful && this.isPaused) await this.#setPaused(false);
    this.#wasStopped = true;
    this.isPaused = false;
    this.#isDraining = isGraceful;
    this.#timeline.append({ kind: "etcdStopped", endpoint: etcd.endpoint.address });
    try {
      await (isGraceful && etcd.terminate ? etcd.terminate() : etcd.stop());
    } finally {
      this.#isDraining = false;
    }
  }

  async #start(): Promise<void> {
    const etcd = this.#requireManaged();
    if (!this.#wasStopped && this.isListening) return;
    await etcd.start();
    this.#wasStopped = false;
    this.#timeline.append({ kind: "etcdStarted", endpoint: etcd.endpoint.address });
  }

  async #setPaused(isPaused: boolean): Promise<void> {
    const etcd = this.#requireManaged();
    if (!this.isListening || this.isPaused === isPaused) return;
    if (etcd.pause === undefined) throw new FaultError("this etcd cannot be paused");
    await (isPaused ? etcd.pause() : etcd.resume?.());
    this.isPaused = isPaused;
    this.#timeline.append({ kind: isPaused ? "etcdPaused" : "etcdResumed" });
  }
}
