import type { Clock } from "@leaderlab/clock";
import { getsTraffic, type TrafficContract } from "@leaderlab/lnd-timing";
import type { WalletState } from "@leaderlab/proto/lnd";
import type { Backend } from "./backend.ts";
import type { ActivationWindow, BackendStatus } from "./choose-leader.ts";
import { StateSession } from "./state-session.ts";
import type { StateSource } from "./state-source.ts";
import { reconnectBackoff, type TrackerTimings } from "./tracker-timings.ts";

export interface BackendWatchParts {
  readonly backend: Backend;
  readonly source: StateSource;
  readonly clock: Clock;
  readonly timings: TrackerTimings;
  readonly contract: TrafficContract;
  /** The next sequence number of the tracker's observations. */
  readonly tick: () => number;
  /** The backend's status has changed. */
  readonly onChange: () => void;
}

/**
 * Follows one backend's state, over one session after the other. While a session is silent another is tried in
 * parallel, and the first to answer is used. An answer on the old one comes from the old process; on a new one it may
 * be a new process.
 */
export class BackendWatch {
  readonly backend: Backend;
  readonly #parts: BackendWatchParts;
  readonly #stopping = new AbortController();
  readonly #sessions = new Set<StateSession>();
  #session: StateSession | undefined;
  #state: WalletState | undefined;
  #isHeard = false;
  #activation: ActivationWindow | undefined;
  /** The last observation at which the backend answered that it is not to get traffic. */
  #notYet = 0;
  #wake: () => void = () => {};

  constructor(parts: BackendWatchParts) {
    this.backend = parts.backend;
    this.#parts = parts;
  }

  get status(): BackendStatus {
    const { backend } = this;
    const isUp = this.#session?.phase === "answering";
    const state = isUp ? String(this.#state) : undefined;
    const activation = isUp ? this.#activation : undefined;
    return { backend, isHeard: this.#isHeard, state, activation, turn: activation };
  }

  /** Runs until `stop`; never rejects. */
  async run(): Promise<void> {
    const { clock, timings } = this.#parts;
    const { signal } = this.#stopping;
    const backoff = reconnectBackoff(clock, timings, signal);
    while (!signal.aborted) {
      if (this.#session?.phase !== "answering") this.#open();
      await this.#until(() => !this.#isOpening);
      while (this.#session?.phase === "answering" && !signal.aborted) {
        backoff.reset();
        await this.#until(() => this.#session?.phase !== "answering");
      }
      await backoff.wait().catch(() => {});
    }
  }

  stop(): void {
    this.#stopping.abort(new Error("the proxy stops"));
    for (const session of this.#sessions) session.close();
    this.#wake();
  }

  /**
   * Asks now whether the process behind this connection answers and may get traffic. False also when the answer does
   * not come in time.
   */
  async confirm(): Promise<boolean> {
    const session = this.#session;
    if (session === undefined) return false;
    const asked = this.#parts.tick();
    const state = await session.ask();
    if (state === undefined || session !== this.#session) return false;
    const answers = this.#getsTraffic(state);
    if (!answers) this.#notYet = Math.max(this.#notYet, asked);
    return answers;
  }

  get #isOpening(): boolean {
    return [...this.#sessions].some(({ phase }) => phase === "opening");
  }

  #open(): void {
    const { source, clock, timings, tick } = this.#parts;
    const connection = source.connect(this.backend);
    const asked = tick();
    const session: StateSession = new StateSession({
      connection,
      clock,
      timings,
      onState: (state) => this.#receive(state, session, asked),
      onChange: () => this.#changed(session),
    });
    this.#sessions.add(session);
  }

  async #until(condition: () => boolean): Promise<void> {
    while (!condition() && !this.#stopping.signal.aborted) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
  }

  #receive(state: WalletState, session: StateSession, asked: number): void {
    const isNew = session !== this.#session;
    const heard = this.#parts.tick();
    this.#session = session;
    this.#state = state;
    if (!this.#getsTraffic(state)) {
      this.#activation = undefined;
      if (isNew) this.#notYet = asked;
      // A late observation makes the order of two elections certain.
      else void this.confirm();
    } else if (this.#activation === undefined) {
      this.#activation = { after: this.#notYet, by: heard };
    } else if (isNew) {
      // Out of reach for a while: the same process as before, or one that was elected meanwhile.
      this.#activation = { after: this.#activation.after, by: heard };
    }
    if (!isNew && session.phase === "answering") this.#parts.onChange();
  }

  #changed(session: StateSession): void {
    const { phase } = session;
    if (phase === "answering") {
      // Only one process can listen: nothing more will come from the others.
      this.#session = session;
      for (const other of [...this.#sessions]) if (other !== session) other.close();
    }
    if (phase === "over") this.#sessions.delete(session);
    this.#isHeard ||= phase !== "opening";
    if (!this.#stopping.signal.aborted) this.#parts.onChange();
    this.#wake();
  }

  #getsTraffic(state: WalletState): boolean {
    return getsTraffic(state, this.#parts.contract);
  }
}
