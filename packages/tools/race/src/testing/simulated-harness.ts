import { type Clock, createVirtualClock } from "@leaderlab/clock";
import type { EtcdVersion } from "../model/copy-event.ts";
import { conductRace } from "../schedule/conduct-race.ts";
import type { Copy, ExitStatus, Harness } from "../schedule/harness.ts";
import type { ScheduleHooks, ScheduleOptions } from "../schedule/race-options.ts";
import { RaceRecord } from "../schedule/race-record.ts";

/** How a simulated worker behaves. By default it holds a lock with a TTL of 3 s correctly. */
export interface Behaviour {
  readonly ttlMs?: number;
  /** Keeps working once it has held the lock. */
  readonly neverStops?: boolean;
  /** Works without holding the lock. */
  readonly ignoresLock?: boolean;
  /** Bypasses its link to etcd, either for all requests or only for lock renewals. */
  readonly bypasses?: "always" | "renewals";
  /** Reports a job at this interval instead of printing lines. */
  readonly jobMs?: number;
  /** Starts the job's interval when it is elected, as `setInterval` would, instead of aligning it with the clock. */
  readonly startsTimerWhenElected?: boolean;
  /** The delay before its first request to etcd. */
  readonly connectsAfterMs?: number;
  /** Only this copy ever campaigns. */
  readonly onlyCandidate?: string;
  /** Crashes soon after starting, from this time on. */
  readonly crashesFromMs?: number;
  readonly ignoresSigterm?: boolean;
  /** Keeps working this long after a freeze, as client-go does. */
  readonly worksAfterFreezeMs?: number;
  /** Races against a backend instead of etcd. A session lock never expires, and is released when its connection closes. */
  readonly backend?: "ttl" | "session";
  /** Keeps working for as long as its renewals are answered with errors. */
  readonly trustsErrors?: boolean;
  /** Stops campaigning for good if it is a standby during a compaction. */
  readonly breaksOnCompaction?: boolean;
  /** Stops campaigning for good after a freeze. */
  readonly breaksOnFreeze?: boolean;
  /** The standbys wait in a queue, and the last one starts working as soon as the one ahead of it is gone. */
  readonly followsPredecessor?: boolean;
}

const tickMs = 100;

/** An etcd with a single lock. */
class SimulatedEtcd {
  isUp = true;
  holder: { readonly process: object; expiresMs: number } | undefined;
  isFailing = false;
  version: EtcdVersion = { revision: 1, lockVersion: 0, usesLeases: true };

  /** Acquires or renews the lock. Returns false if another process holds it. */
  lock(process: object, nowMs: number, ttlMs: number): boolean {
    if (this.holder === undefined || this.holder.expiresMs <= nowMs) {
      this.holder = { process, expiresMs: nowMs };
      const { revision, lockVersion } = this.version;
      this.version = { revision: revision + 1, lockVersion: lockVersion + 1, usesLeases: true };
    }
    if (this.holder.process !== process) return false;
    this.holder.expiresMs = nowMs + ttlMs;
    return true;
  }
}

interface SimulationContext {
  readonly clock: Clock;
  readonly record: RaceRecord;
  readonly etcd: SimulatedEtcd;
  readonly behaviour: Behaviour;
  log(action: string): void;
}

class SimulatedCopy implements Copy {
  readonly name: string;
  isFrozen = false;
  isCut = false;
  stopRequested = false;
  failures = 0;
  /** Whether it works without the lock. */
  usurps = false;
  lastExit: ExitStatus | undefined;
  readonly lines: { text: string }[] = [];
  readonly traffic = { bytes: 0, acceptedConnections: 0, openConnections: 0 };
  readonly #context: SimulationContext;
  readonly #listeners = new Set<() => void>();
  #timerStartMs = 0;
  #process:
    | { readonly startMs: number; validUntilMs: number; isWorking: boolean; isStuck?: boolean }
    | undefined;
  /** The number of faults that keep its requests from succeeding. */
  #obstacles = 0;
  #getsErrors = false;
  #onRequest: (() => void) | undefined;

  constructor(name: string, context: SimulationContext) {
    this.name = name;
    this.#context = context;
  }

  get isRunning(): boolean {
    return this.#process !== undefined;
  }

  get holdsLock(): boolean {
    return this.isRunning && this.#context.etcd.holder?.process === this.#process;
  }

  async start(): Promise<void> {
    if (this.isRunning) return;
    this.stopRequested = false;
    this.#process = { startMs: this.#context.record.nowMs, validUntilMs: 0, isWorking: false };
    this.#context.record.add(this.name, { kind: "started" });
  }

  async kill(): Promise<void> {
    this.stopRequested = true;
    this.exit({ code: null, signal: "SIGKILL" });
  }

  async terminate(graceMs: number): Promise<void> {
    this.stopRequested = true;
    if (this.#context.behaviour.ignoresSigterm) await this.#context.clock.sleep(graceMs);
    this.exit({ code: null, signal: "SIGTERM" });
  }

  exit(exitStatus: ExitStatus): void {
    this.#closeSession();
    this.#process = undefined;
    this.lastExit = exitStatus;
    if (!this.stopRequested) this.failures += 1;
    this.#context.record.add(this.name, { kind: "ended" });
    for (const listener of this.#listeners) listener();
  }

  freeze(): void {
    this.isFrozen = true;
    this.#context.record.add(this.name, { kind: "frozen" });
  }

  wake(): void {
    const { record, behaviour } = this.#context;
    this.isFrozen = false;
    if (this.#process !== undefined && behaviour.worksAfterFreezeMs !== undefined)
      this.#process.validUntilMs = record.nowMs + behaviour.worksAfterFreezeMs;
    if (this.#process !== undefined && behaviour.breaksOnFreeze) this.#process.isStuck = true;
    record.add(this.name, { kind: "woken" });
  }

  async cut(): Promise<void> {
    this.isCut = true;
    this.#context.record.add(this.name, { kind: "isolated" });
  }

  async heal(): Promise<void> {
    this.isCut = false;
    this.#context.record.add(this.name, { kind: "connected" });
  }

  async slowDown() {
    this.#context.log(`slow ${this.name}`);
    return async () => this.#context.log(`fast ${this.name}`);
  }

  async resetConnections() {
    this.#context.log(`reset ${this.name}`);
    return async () => this.#context.log(`accept ${this.name}`);
  }

  resetRequests(onReset: () => void) {
    this.#onRequest = onReset;
    return async () => {
      this.#onRequest = undefined;
    };
  }

  async halfOpen() {
    this.#closeSession();
    return this.#obstruct();
  }

  async failRequests() {
    this.#getsErrors = true;
    return async () => {
      this.#getsErrors = false;
    };
  }

  async delay(direction: string) {
    return direction === "toServer" ? this.#obstruct() : async () => {};
  }

  /** Releases the lock if this copy holds it. The copy then needs a moment to campaign again. */
  loseLock(): boolean {
    const { etcd, clock } = this.#context;
    if (etcd.holder === undefined || etcd.holder.process !== this.#process) return false;
    etcd.holder.expiresMs = 0;
    clock.setTimer(3 * tickMs, this.#obstruct());
    return true;
  }

  noticeCompaction(): void {
    if (this.#process?.isWorking === false && this.#context.behaviour.breaksOnCompaction)
      this.#process.isStuck = true;
  }

  #closeSession(): void {
    if (this.#context.behaviour.backend === "session") this.loseLock();
  }

  #obstruct() {
    this.#obstacles += 1;
    return async () => {
      this.#obstacles -= 1;
    };
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  tick(): void {
    const { record, etcd, behaviour } = this.#context;
    const {
      ttlMs = 3000,
      connectsAfterMs = 0,
      onlyCandidate = this.name,
      bypasses,
      jobMs,
    } = behaviour;
    const { nowMs } = record;
    const process = this.#process;
    if (process === undefined || this.isFrozen) return;
    if (nowMs >= (behaviour.crashesFromMs ?? Number.POSITIVE_INFINITY)) {
      this.exit({ code: 3, signal: null });
      return;
    }
    if (nowMs - process.startMs >= connectsAfterMs) {
      if (bypasses !== "always") {
        this.traffic.bytes += 1;
        this.traffic.openConnections = 1;
        this.#onRequest?.();
      }
      const isConnected = (!this.isCut && this.#obstacles === 0) || bypasses !== undefined;
      const getsErrors = etcd.isFailing || this.#getsErrors;
      if (behaviour.trustsErrors && process.isWorking)
        process.validUntilMs = getsErrors ? nowMs + tickMs : 0;
      const canLock =
        etcd.isUp && !getsErrors && isConnected && onlyCandidate === this.name && !process.isStuck;
      const holdMs = behaviour.backend === "session" ? Number.POSITIVE_INFINITY : ttlMs;
      if (canLock && etcd.lock(process, nowMs, holdMs)) process.validUntilMs = nowMs + ttlMs - 1000;
    }
    const isWorking =
      behaviour.ignoresLock ||
      this.usurps ||
      process.validUntilMs > (behaviour.neverStops ? 0 : nowMs);
    if (jobMs !== undefined) {
      if (behaviour.startsTimerWhenElected && !process.isWorking) this.#timerStartMs = nowMs;
      const isDue = nowMs > this.#timerStartMs && (nowMs - this.#timerStartMs) % jobMs === 0;
      if (isWorking && isDue) record.add(this.name, { kind: "seen", etcd: etcd.version });
    } else if (isWorking !== process.isWorking) {
      record.add(this.name, isWorking ? { kind: "begins", etcd: etcd.version } : { kind: "rests" });
    }
    process.isWorking = isWorking;
  }
}

function controlEtcd(
  { etcd, record, log, behaviour: { ttlMs = 3000, backend } }: SimulationContext,
  copies: readonly SimulatedCopy[],
  memberCount: number,
) {
  const takeLock = async (name: string) =>
    copies.find((copy) => copy.name === name)?.loseLock() === true;
  return {
    members: Array.from({ length: memberCount > 1 ? memberCount : 0 }, (_, index) => ({
      name: `etcd-${index + 1}`,
      kill: async () => log(`kill etcd-${index + 1}`),
      start: async () => log(`start etcd-${index + 1}`),
    })),
    get hasWrites() {
      return etcd.holder !== undefined;
    },
    listLeaseTtls: (): readonly number[] => (etcd.holder === undefined || backend ? [] : [ttlMs]),
    async stop() {
      etcd.isUp = false;
      log("stop etcd");
    },
    async start() {
      etcd.isUp = true;
      if (etcd.holder !== undefined) etcd.holder.expiresMs = record.nowMs + ttlMs;
      log("start etcd");
    },
    revokeLeases: takeLock,
    deleteKeys: takeLock,
    async compact() {
      for (const copy of copies) copy.noticeCompaction();
      return true;
    },
    async failRequests() {
      etcd.isFailing = true;
      return async () => {
        etcd.isFailing = false;
      };
    },
  };
}

/** Returns a function that keeps the queue of standbys, and lets the last one work if the one ahead of it drops out. */
function watchQueue(copies: readonly SimulatedCopy[]): () => void {
  let queue: readonly SimulatedCopy[] = [];
  return () => {
    const waiting = copies.filter((copy) => copy.isRunning && !copy.isCut && !copy.holdsLock);
    const [first, second] = queue;
    const hasDroppedOut = first !== undefined && !first.holdsLock && !waiting.includes(first);
    if (hasDroppedOut && second !== undefined && waiting.includes(second)) second.usurps = true;
    queue = [...new Set([...queue, ...waiting])].filter((copy) => waiting.includes(copy));
  };
}

/** Creates three simulated copies on a virtual clock. `actions` lists the faults that leave no event. */
export function createSimulatedHarness(behaviour: Behaviour = {}, etcdMembers = 1) {
  const clock = createVirtualClock(undefined, { settle: "microtasks" });
  const record = new RaceRecord(clock);
  const etcd = new SimulatedEtcd();
  const actions: string[] = [];
  const log = (action: string) => void actions.push(`${record.nowMs} ${action}`);
  const copies = ["a", "b", "c"].map(
    (name) => new SimulatedCopy(name, { clock, record, etcd, behaviour, log }),
  );
  const updateQueue = watchQueue(copies);
  const timer = clock.setTimer(tickMs, () => {
    for (const copy of copies) copy.tick();
    if (behaviour.followsPredecessor) updateQueue();
    timer.reset(tickMs);
  });
  const harness = {
    record,
    copies,
    backend: behaviour.backend && "127.0.0.1:6379",
    etcd: controlEtcd({ clock, record, etcd, behaviour, log }, copies, etcdMembers),
  } satisfies Harness;
  /** Runs a race to its end in virtual time. */
  const race = async (options: Partial<ScheduleOptions> = {}, hooks: ScheduleHooks = {}) => {
    const result = conductRace(harness, { seed: 1, etcdMembers, ...options }, { ...hooks, clock });
    let isSettled = false;
    const settle = () => {
      isSettled = true;
    };
    result.then(settle, settle);
    await clock.runUntil(() => isSettled, 3_600_000);
    return result;
  };
  return { ...harness, clock, actions, race };
}
