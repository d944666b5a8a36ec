import { type Clock, type TimeLimit, withTimeLimit } from "@leaderlab/clock";
import { type KeyRange, untilAvailable, type WatchEvent } from "@leaderlab/election-core";
import type { EtcdConnection } from "@leaderlab/lnd-node";

/** How long the script waits for one etcdctl command. */
const commandTimeoutMs = 5000;
/** The pause before a watch that has ended is opened again. */
const rewatchMs = 1000;

/** How a watchdog reaches the election in etcd. */
export interface EtcdAccess {
  /** The host's clock, which stops when the host is frozen. */
  readonly clock: Clock;
  /** The election's key prefix, including the namespace. */
  readonly prefix: string;
  /** The address of every etcd member. */
  readonly endpoints: readonly string[];
  /** Creates a client for one member, on the host's network. */
  connect(endpoint: string): EtcdConnection;
}

/** Returns a `WatchdogMember` for each endpoint. Aborting `signal` ends all commands. */
export function createMembers(access: EtcdAccess, signal: AbortSignal): readonly WatchdogMember[] {
  return access.endpoints.map(
    (endpoint) => new WatchdogMember(access.clock, () => access.connect(endpoint), signal),
  );
}

/** The options for repeating a command. A poll that succeeds at once never creates the signal. */
class RetryOptions {
  readonly repeatable = true;
  readonly clock: Clock;
  readonly #limit: TimeLimit;

  constructor(clock: Clock, limit: TimeLimit) {
    this.clock = clock;
    this.#limit = limit;
  }

  get signal(): AbortSignal {
    return this.#limit.signal;
  }
}

/** The watchdog's etcdctl commands for one etcd member. */
export class WatchdogMember {
  readonly #clock: Clock;
  readonly #connect: () => EtcdConnection;
  readonly #signal: AbortSignal;
  /** An idle client, kept so that the next command does not have to reconnect. */
  #idleClient: EtcdConnection | undefined;
  #watchClient: EtcdConnection | undefined;

  constructor(clock: Clock, connect: () => EtcdConnection, signal: AbortSignal) {
    this.#clock = clock;
    this.#connect = connect;
    this.#signal = signal;
    signal.addEventListener("abort", () => this.#idleClient?.close(), { once: true });
  }

  /**
   * Runs a command, whose `limit.signal` aborts at the time limit. If the command fails, this reopens the
   * watch, and returns undefined.
   */
  async ask<T>(
    run: (client: EtcdConnection, limit: TimeLimit) => Promise<T> | undefined,
  ): Promise<T | undefined> {
    if (this.#signal.aborted) return undefined;
    const clock = this.#clock;
    const client = this.#idleClient ?? this.#connect();
    this.#idleClient = undefined;
    const retry = (limit: TimeLimit) =>
      untilAvailable(new RetryOptions(clock, limit), async () => run(client, limit));
    try {
      const result = await withTimeLimit(clock, commandTimeoutMs, retry, { signal: this.#signal });
      this.#release(client);
      return result;
    } catch {
      // The next etcdctl is a new process, which has no reconnect backoff to wait for.
      client.close();
      this.#watchClient?.close();
      return undefined;
    }
  }

  /** Reports the changes in `range`, and opens the watch again whenever it ends. */
  async watch(range: KeyRange, onEvent: (event: WatchEvent) => void): Promise<void> {
    while (!this.#signal.aborted) {
      this.#watchClient = this.#connect();
      try {
        for await (const { events } of this.#watchClient.watch(range, 0, this.#signal))
          events.forEach(onEvent);
      } catch {
        // The periodic lease checks catch anything missed before the watch reopens.
      }
      this.#watchClient.close();
      await this.#clock.sleep(rewatchMs, this.#signal).catch(() => {});
    }
  }

  #release(client: EtcdConnection): void {
    if (this.#signal.aborted || this.#idleClient !== undefined) client.close();
    else this.#idleClient = client;
  }
}
