import { type Clock, Wakeup } from "@leaderlab/clock";
import { getsTraffic, type TrafficContract } from "@leaderlab/lnd-timing";
import type { WalletState } from "@leaderlab/proto/lnd";
import type { Backend } from "./backend.ts";
import type { ActivationWindow, BackendStatus } from "./choose-leader.ts";
import { StateSession } from "./state-session.ts";
import type { StateSource } from "./state-source.ts";
import { reconnectBackoff, type TrackerTimings } from "./tracker-timings.ts";

export interface BackendWatchOptions {
  readonly backend: Backend;
  readonly source: StateSource;
  readonly clock: Clock;
  readonly timings: TrackerTimings;
  readonly contract: TrafficContract;
  /** Increments and returns the tracker's logical clock, which orders observations. */
  readonly tick: () => number;
  /** Called when the backend's status changes. */
  readonly onChange: () => void;
}

/**
 * Tracks one backend's state and reconnects as needed. While a session is unresponsive, a second
 * session is opened and the first to respond wins. A response on the old session comes from the
 * same process as before, whereas a new session may reach a restarted process.
 */
export class BackendWatch {
  readonly backend: Backend;
  readonly #options: BackendWatchOptions;
  readonly #stopping = new AbortController();
  readonly #sessions = new Set<StateSession>();
  #session: StateSession | undefined;
  #state: WalletState | undefined;
  #isChecked = false;
  #activation: ActivationWindow | undefined;
  /** The logical time of the last observation in which the backend was not ready for traffic. */
  #lastNotReadyAt = 0;
  readonly #wakeup = new Wakeup();

  constructor(options: BackendWatchOptions) {
    this.backend = options.backend;
    this.#options = options;
  }

  get status(): BackendStatus {
    const { backend } = this;
    const isUp = this.#session?.phase === "responsive";
    const state = isUp ? String(this.#state) : undefined;
    const activation = isUp ? this.#activation : undefined;
    return { backend, isHeard: this.#isChecked, state, activation };
  }

  /** Runs until `stop` is called. Never rejects. */
  async run(): Promise<void> {
    const { clock, timings } = this.#options;
    const { signal } = this.#stopping;
    const backoff = reconnectBackoff(clock, timings, signal);
    while (!signal.aborted) {
      if (this.#session?.phase !== "responsive") this.#openSession();
      await this.#waitUntil(() => !this.#isOpening);
      while (this.#session?.phase === "responsive" && !signal.aborted) {
        backoff.reset();
        await this.#waitUntil(() => this.#session?.phase !== "responsive");
      }
      await backoff.wait().catch(() => {});
    }
  }

  stop(): void {
    this.#stopping.abort(new Error("the proxy is stopping"));
    for (const session of this.#sessions) session.close();
    this.#wakeup.wake();
  }

  /**
   * Checks whether the connected process is responsive and ready for traffic. Returns false on a
   * timeout.
   */
  async confirm(): Promise<boolean> {
    const session = this.#session;
    if (session === undefined) return false;
    const requestedAt = this.#options.tick();
    const state = await session.poll();
    if (state === undefined || session !== this.#session) return false;
    const isReady = this.#getsTraffic(state);
    if (!isReady) this.#lastNotReadyAt = Math.max(this.#lastNotReadyAt, requestedAt);
    return isReady;
  }

  get #isOpening(): boolean {
    return [...this.#sessions].some(({ phase }) => phase === "opening");
  }

  #openSession(): void {
    const { source, clock, timings, tick } = this.#options;
    const connection = source.connect(this.backend);
    const requestedAt = tick();
    const session: StateSession = new StateSession({
      connection,
      clock,
      timings,
      onState: (state) => this.#receive(state, session, requestedAt),
      onChange: () => this.#onSessionChange(session),
    });
    this.#sessions.add(session);
  }

  async #waitUntil(condition: () => boolean): Promise<void> {
    while (!condition() && !this.#stopping.signal.aborted) {
      await this.#wakeup.wait();
    }
  }

  #receive(state: WalletState, session: StateSession, requestedAt: number): void {
    const isNewSession = session !== this.#session;
    const receivedAt = this.#options.tick();
    this.#session = session;
    this.#state = state;
    if (!this.#getsTraffic(state)) {
      this.#activation = undefined;
      if (isNewSession) this.#lastNotReadyAt = requestedAt;
      // Poll again. A more recent "not ready" narrows the window that is used to order elections.
      else void this.confirm();
    } else if (this.#activation === undefined) {
      this.#activation = { after: this.#lastNotReadyAt, by: receivedAt };
    } else if (isNewSession) {
      // After a reconnect this may be the same process, or a new one that was elected meanwhile.
      this.#activation = { after: this.#activation.after, by: receivedAt };
    }
    if (!isNewSession && session.phase === "responsive") this.#options.onChange();
  }

  #onSessionChange(session: StateSession): void {
    const { phase } = session;
    if (phase === "responsive") {
      // Only one process can listen on the port, so the other sessions are stale.
      this.#session = session;
      for (const other of [...this.#sessions]) if (other !== session) other.close();
    }
    if (phase === "closed") this.#sessions.delete(session);
    this.#isChecked ||= phase !== "opening";
    if (!this.#stopping.signal.aborted) this.#options.onChange();
    this.#wakeup.wake();
  }

  #getsTraffic(state: WalletState): boolean {
    return getsTraffic(state, this.#options.contract);
  }
}
