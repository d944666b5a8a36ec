import {
  type Clock,
  createHostClock,
  type HostClock,
  type Random,
  type Timer,
} from "@leaderlab/clock";
import type { RpcFault, Undo } from "@leaderlab/cluster-faults";
import { createEtcd, type Etcd, promoteLeases, type ReplicatedEtcd } from "@leaderlab/etcd-core";
import type { TracedEtcd } from "../../trace/traced-etcd.ts";
import type { Tracer } from "../../trace/tracer.ts";
import type { EtcdSettings } from "../etcd-flags.ts";
import {
  type EtcdBackend,
  EtcdClientConnection,
  executeRequest,
} from "./etcd-client-connection.ts";
import type { EtcdUnaryRequest, EtcdUnaryResponse } from "./etcd-messages.ts";
import type { NetworkHost } from "./memory-connection.ts";
import { MemoryLogins } from "./memory-logins.ts";
import type { MemoryNetwork } from "./memory-network.ts";
import { RpcFaults } from "./rpc-faults.ts";

export interface MemoryEtcdOptions extends EtcdSettings {
  readonly clock: Clock;
  readonly random: Random;
  readonly network: MemoryNetwork;
  /** The address to listen on, such as `10.0.0.1:2379`. */
  readonly address: string;
  /** Wraps the state machine each time etcd starts. */
  readonly wrapCore: (core: Etcd) => Etcd;
  /** Called before the state is passed from one process to the next. */
  readonly limitHistory?: (core: Etcd) => void;
  readonly tracer?: Tracer | undefined;
}

/** How long etcd waits after SIGTERM for its clients' streams to end, which they never do. */
export const drainMs = 7000;

/**
 * A single-member etcd on the in-memory network. Stopping it breaks its connections and refuses new
 * ones. After a restart it still has its keys, and every lease is reset to its full TTL, because
 * etcd does not persist the remaining time.
 */
export class MemoryEtcd implements NetworkHost, EtcdBackend {
  readonly name = "etcd";
  readonly memberId = 1n;
  readonly address: string;
  logins: MemoryLogins;
  readonly #options: MemoryEtcdOptions;
  readonly #faults: RpcFaults;
  #clock: HostClock;
  #core: Etcd;
  /** The state machine inside the wrappers of `#core`. */
  #store: ReplicatedEtcd;
  #isRunning = false;
  #isWiped = false;
  #onExit: () => void = () => {};
  #stopListening: () => void = () => {};
  #timer: Timer | undefined;
  #dueMs: number | undefined;
  readonly #clients = new Set<EtcdClientConnection>();

  constructor(options: MemoryEtcdOptions) {
    this.address = options.address;
    this.#options = options;
    this.#clock = createHostClock(options.clock);
    this.logins = new MemoryLogins(options.clock, options.random);
    this.#store = this.#createStore();
    this.#core = options.wrapCore(this.#store);
    this.#faults = new RpcFaults(options.random);
    this.start();
    options.tracer?.traceEtcd(() => this.#inspect());
  }

  /** The clock of etcd's current process. */
  get clock(): HostClock {
    return this.#clock;
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** The store, for inspection. */
  get core(): Etcd {
    return this.#core;
  }

  /** Stops the process, keeping its data. Does nothing if it is already stopped. */
  stop(): void {
    if (!this.#isRunning) return;
    this.#isRunning = false;
    this.#stopListening();
    for (const client of [...this.#clients]) client.close();
    this.#clients.clear();
    this.#timer = undefined;
    this.#dueMs = undefined;
    this.#clock.end();
    this.#options.tracer?.inspectEtcd();
    this.#onExit();
  }

  /** Stops the process gracefully, like SIGTERM. Resolves when it has exited. */
  terminate(): Promise<void> {
    return new Promise((resolve) => {
      this.#onExit = resolve;
      this.#stopListening();
      const withStreams = [...this.#clients].filter((client) => client.drain());
      if (withStreams.length === 0) this.stop();
      else this.#clock.setTimer(drainMs, () => this.stop());
    });
  }

  /** Makes the stopped process start without data next time. */
  wipe(): void {
    this.#isWiped = true;
  }

  async commit(work: (core: Etcd) => unknown): Promise<unknown> {
    return this.apply(work);
  }

  /** Starts the process with its previous data. Does nothing if it is already running. */
  start(): void {
    if (this.#isRunning) return;
    const { clock, random, network, limitHistory, authTokenTtlSeconds } = this.#options;
    if (!this.#isWiped) limitHistory?.(this.#core);
    const state = this.#isWiped ? undefined : this.#core.exportState();
    this.#isWiped = false;
    this.#clock = createHostClock(clock);
    this.logins = new MemoryLogins(clock, random, authTokenTtlSeconds);
    this.#store = this.#createStore();
    this.#core = this.#options.wrapCore(this.#store);
    if (state) this.#core.importState({ ...state, leases: promoteLeases(state.leases) });
    this.#isRunning = true;
    this.#stopListening = network.listen(this.address, this, (endpoint) => {
      this.#clients.add(new EtcdClientConnection(this, endpoint));
    });
    this.#scheduleAdvance();
    this.#options.tracer?.inspectEtcd();
  }

  /** Makes etcd reject or delay the requests of a method. */
  injectFault(fault: RpcFault): Undo {
    return this.#faults.injectFault(fault);
  }

  /** Advances the state machine to the current time and runs `work` on it. */
  apply<T>(work: (core: Etcd) => T): T {
    this.#core.advance(this.#clock.now());
    try {
      return work(this.#core);
    } finally {
      this.#scheduleAdvance();
      this.#options.tracer?.inspectEtcd();
    }
  }

  execute(request: EtcdUnaryRequest & { readonly token?: string }): EtcdUnaryResponse {
    return this.apply(
      request.method === "Authenticate"
        ? this.logins.prepareLogin(this.#core, request.request)
        : this.logins.authorize(this.#core, request.token, (core) => executeRequest(core, request)),
    );
  }

  /** Renews a lease and returns its TTL in seconds, or 0 if it has expired. */
  renew(lease: bigint): number {
    const core = this.#core;
    const { revision } = core;
    const nowMs = this.#clock.now();
    let expiryMs = nowMs;
    try {
      core.advance(nowMs);
      const ttlSeconds = core.leaseKeepAlive(lease);
      expiryMs += ttlSeconds * 1000;
      return ttlSeconds;
    } finally {
      // A renewal usually postpones the lease's expiry, but right after an etcd restart it can move
      // the expiry earlier.
      const expiresBeforeTimer = this.#dueMs === undefined || expiryMs < this.#dueMs;
      if (expiresBeforeTimer || core.revision !== revision) this.#scheduleAdvance();
      this.#options.tracer?.inspectEtcd();
    }
  }

  get canRenewSync(): boolean {
    return !this.#faults.isActive;
  }

  /** Returns the effect of the active faults on a request. */
  getFaultEffect(method: string) {
    return this.#faults.evaluate(method);
  }

  removeClient(client: EtcdClientConnection): void {
    this.#clients.delete(client);
  }

  #inspect(): TracedEtcd {
    const store = this.#store;
    return { committed: store, members: [{ name: this.name, store, isLeader: this.#isRunning }] };
  }

  #createStore(): ReplicatedEtcd {
    const { clock, random, maxTxnOps, quotaBytes = 0 } = this.#options;
    return createEtcd({
      nowMs: clock.now(),
      maxTxnOps,
      quotaBytes,
      ...this.logins.storeOptions,
      nextLeaseId: () => (BigInt(random.nextUint32()) << 32n) | BigInt(random.nextUint32()),
    });
  }

  /**
   * Sets a timer for the store's next deadline. If that deadline is later postponed, the timer
   * fires early and is set again.
   */
  #scheduleAdvance(): void {
    const dueMs = this.#isRunning ? this.#core.nextDeadline() : undefined;
    if (dueMs === undefined || (this.#dueMs !== undefined && this.#dueMs <= dueMs)) return;
    this.#timer?.cancel();
    this.#dueMs = dueMs;
    this.#timer = this.#clock.setTimer(dueMs - this.#clock.now(), () => {
      this.#dueMs = undefined;
      this.apply(() => {});
    });
  }
}
