import { type Clock, type Timer, withTimeout } from "@leaderlab/clock";
import {
  contenderKey,
  contenderPrefix,
  type LeaseId,
  toBytes,
  untilAvailable,
} from "@leaderlab/election";
import type { EtcdConnection } from "@leaderlab/lnd-sim";

/** How long the script waits for one etcdctl command. */
const commandTimeoutMs = 5000;
/** How long lnd has to create its key, and how often the watchdog looks for it. */
const keyTimeoutMs = 30_000;
const keyPollMs = 200;
/** How long an lnd that may have resigned gets to exit by itself. */
const resignGraceMs = 500;
/** How long lnd runs after a frozen host wakes. Nothing schedules the watchdog before it. */
const wakeUpMs = 500;
/** The pause before a watch that has ended is opened again. */
const rewatchMs = 1000;

/** The lnd process that a watchdog guards, and the host that they share. */
export interface GuardedProcess {
  /** The host's clock, which stops when the host is frozen. */
  readonly clock: Clock;
  /** The election's key prefix, including the namespace. */
  readonly prefix: string;
  /** Creates an etcd client on the host's network. */
  connect(): EtcdConnection;
  /** Returns the process's lease, and the revision of its key, which is 0 until that exists. */
  getCandidacy(): { readonly leaseId: LeaseId; readonly revision: number } | undefined;
  readonly exited: Promise<unknown>;
}

/** Why the watchdog ends lnd. With `failedStart`, the real script would not have started it. */
export interface WatchdogAction {
  readonly kind: "kill" | "failedStart";
  readonly reason: string;
}

/**
 * Simulates examples/cluster/watchdog.sh for one lnd process. It asks for a kill when the process
 * loses its election key, or shortly before the last lease expiry that etcd has confirmed.
 */
export class Watchdog {
  readonly #process: GuardedProcess;
  readonly #act: (action: WatchdogAction) => void;
  readonly #ended = new AbortController();
  readonly #timer: Timer;
  /** What happens at `atMs`, unless etcd confirms a later expiry before then. */
  #deadline: { readonly atMs: number; readonly action: WatchdogAction };
  #awakeAtMs = Number.NEGATIVE_INFINITY;
  #client: EtcdConnection | undefined;
  #hasKeyChanged = false;
  #checkNow = () => {};

  /** Guards the process until it exits. Calls `act` at most once. */
  constructor(guarded: GuardedProcess, act: (action: WatchdogAction) => void) {
    this.#process = guarded;
    this.#act = act;
    const action = { kind: "kill", reason: "lnd did not create an election key" } as const;
    this.#deadline = { atMs: guarded.clock.now() + keyTimeoutMs, action };
    this.#timer = guarded.clock.setTimer(keyTimeoutMs, () => this.#onDeadline());
    void guarded.exited.then(() => this.#end());
    this.#run().catch((error) => {
      if (!this.#ended.signal.aborted) this.#setDeadline(0, `it has stopped: ${error}`);
    });
  }

  /** Tells the watchdog that its frozen host is about to resume. */
  noteResumed(): void {
    this.#awakeAtMs = this.#process.clock.now() + wakeUpMs;
  }

  async #run(): Promise<void> {
    const { clock, prefix, getCandidacy } = this.#process;
    const { signal } = this.#ended;
    if (!(await this.#canReadEtcd()))
      return this.#setDeadline(0, "cannot read etcd, so lnd was not started", "failedStart");
    let candidacy = getCandidacy();
    for (let canRead = true; !canRead || !candidacy?.revision; candidacy = getCandidacy()) {
      await clock.sleep(keyPollMs, signal);
      canRead = await this.#canReadEtcd();
    }
    const { leaseId } = candidacy;
    const key = contenderKey(contenderPrefix(prefix), leaseId);
    await Promise.all([this.#watchKey(key), this.#followLease(leaseId)]);
  }

  async #canReadEtcd(): Promise<boolean> {
    const { clock, prefix } = this.#process;
    const read = (signal: AbortSignal) =>
      untilAvailable({ clock, signal, repeatable: true }, () =>
        this.#ask((client) => client.get({ key: toBytes(prefix) }, signal)),
      );
    return withTimeout(clock, commandTimeoutMs, read, { signal: this.#ended.signal }).then(
      () => true,
      () => false,
    );
  }

  /** Makes each change of the key, and each end of the watch, trigger a check of the lease. */
  async #watchKey(key: Uint8Array): Promise<void> {
    const { signal } = this.#ended;
    const onChange = () => {
      this.#hasKeyChanged = true;
      this.#checkNow();
    };
    for (;;) {
      await this.#ask(async (client) => {
        for await (const _result of client.watch({ key }, 0, signal)) onChange();
      }).catch(() => {});
      await this.#process.clock.sleep(rewatchMs, signal);
      onChange();
    }
  }

  async #followLease(lease: LeaseId): Promise<void> {
    const { clock } = this.#process;
    let marginSeconds = 2;
    while (!this.#ended.signal.aborted) {
      const askedMs = clock.now();
      this.#hasKeyChanged = false;
      const reply = await this.#readLease(lease);
      if (reply?.grantedTtlSeconds === 0) return this.#setDeadline(0, "its lease is gone");
      if (reply?.keyCount === 0) return this.#setDeadline(resignGraceMs, "its key is gone");
      if (reply !== undefined) {
        marginSeconds = 2 + Math.floor(reply.grantedTtlSeconds / 30);
        const leftSeconds = Math.min(reply.ttlSeconds, reply.grantedTtlSeconds);
        const delayMs = askedMs + (leftSeconds - marginSeconds) * 1000 - clock.now();
        this.#setDeadline(delayMs, "no renewal of its lease was confirmed in time");
      }
      if (!this.#hasKeyChanged) await this.#awaitNextCheck(Math.floor(marginSeconds / 2) * 1000);
    }
  }

  /** Returns undefined if etcd does not answer in time. */
  #readLease(lease: LeaseId) {
    return this.#ask(async (client) => {
      const timer = this.#process.clock.setTimer(commandTimeoutMs, () => client.close());
      try {
        return await client.timeToLive?.(lease);
      } finally {
        timer.cancel();
      }
    }).catch(() => undefined);
  }

  #awaitNextCheck(intervalMs: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = this.#process.clock.setTimer(intervalMs, resolve);
      this.#checkNow = () => {
        timer.cancel();
        resolve();
      };
    });
  }

  /** Drops the client after a failure, because a new etcdctl has no reconnect backoff to wait for. */
  async #ask<T>(request: (client: EtcdConnection) => Promise<T>): Promise<T> {
    this.#ended.signal.throwIfAborted();
    this.#client ??= this.#process.connect();
    const client = this.#client;
    try {
      return await request(client);
    } catch (error) {
      client.close();
      if (this.#client === client) this.#client = undefined;
      throw error;
    }
  }

  /** Replaces the deadline, unless it has passed, as it may have while the host was frozen. */
  #setDeadline(delayMs: number, reason: string, kind: WatchdogAction["kind"] = "kill"): void {
    const nowMs = this.#process.clock.now();
    if (this.#ended.signal.aborted || nowMs >= this.#deadline.atMs) return;
    this.#deadline = { atMs: nowMs + delayMs, action: { kind, reason } };
    this.#timer.reset(Math.max(0, delayMs));
  }

  #onDeadline(): void {
    const delayMs = this.#awakeAtMs - this.#process.clock.now();
    if (delayMs > 0) {
      this.#timer.reset(delayMs);
      return;
    }
    this.#end();
    this.#act(this.#deadline.action);
  }

  #end(): void {
    this.#ended.abort();
    this.#timer.cancel();
    this.#checkNow();
    this.#client?.close();
  }
}
