import type { Clock } from "@leaderlab/clock";
import type { WalletState } from "@leaderlab/proto/lnd";
import type { StateConnection } from "./state-source.ts";
import type { TrackerTimings } from "./tracker-timings.ts";

export interface StateSessionOptions {
  readonly connection: StateConnection;
  readonly clock: Clock;
  readonly timings: TrackerTimings;
  /** Called with each state from the subscription. */
  readonly onState: (state: WalletState) => void;
  /** Called when the phase changes. */
  readonly onChange: () => void;
}

/**
 * A session is "opening" until its first state arrives, and "unresponsive" after a poll times out.
 */
export type SessionPhase = "opening" | "responsive" | "unresponsive" | "closed";

/**
 * One connection to one lnd process. It subscribes to the state and polls to check that the process
 * is responsive. A poll that times out does not close the session, because a late response proves
 * that it is still the same process. The session does close if the first state does not arrive in
 * time.
 */
export class StateSession {
  readonly #options: StateSessionOptions;
  #phase: SessionPhase = "opening";
  #inFlightPoll: Promise<WalletState | undefined> | undefined;
  #queuedPoll: Promise<WalletState | undefined> | undefined;
  readonly #closeController = new AbortController();

  constructor(options: StateSessionOptions) {
    this.#options = options;
    void this.#run();
  }

  get phase(): SessionPhase {
    return this.#phase;
  }

  /**
   * Requests the current state. Resolves to undefined on a timeout. Concurrent callers are
   * coalesced, so at most one request is in flight and one is queued.
   */
  poll(): Promise<WalletState | undefined> {
    if (this.#phase !== "responsive") return Promise.resolve(undefined);
    if (this.#inFlightPoll === undefined) return this.#sendPoll();
    this.#queuedPoll ??= this.#inFlightPoll.then(() => {
      this.#queuedPoll = undefined;
      return this.poll();
    });
    return this.#queuedPoll;
  }

  close(): void {
    if (this.#phase === "closed") return;
    this.#phase = "closed";
    this.#closeController.abort(new Error("the session has ended"));
    this.#options.connection.close();
    this.#options.onChange();
  }

  async #run(): Promise<void> {
    const { connection, clock, timings, onState } = this.#options;
    const timeout = clock.setTimer(timings.checkTimeoutMs, () => this.close());
    try {
      for await (const state of connection.states()) {
        if (this.#phase === "opening") {
          timeout.cancel();
          void this.#pollPeriodically();
        }
        if (this.#phase === "closed") break;
        onState(state);
        this.#setPhase("responsive");
      }
    } catch {
      // Any error just closes the session.
    } finally {
      timeout.cancel();
      this.close();
    }
  }

  async #pollPeriodically(): Promise<void> {
    const { clock, timings } = this.#options;
    const { signal } = this.#closeController;
    while (!signal.aborted) {
      await clock.sleep(timings.checkIntervalMs, signal).catch(() => {});
      if (this.#phase === "responsive") await this.poll();
    }
  }

  #sendPoll(): Promise<WalletState | undefined> {
    const { clock, timings, connection } = this.#options;
    const request = new Promise<WalletState | undefined>((resolve) => {
      const timeout = clock.setTimer(timings.checkTimeoutMs, () => {
        this.#setPhase("unresponsive");
        resolve(undefined);
      });
      const onResponse = (state: WalletState) => {
        timeout.cancel();
        this.#setPhase("responsive");
        resolve(state);
      };
      connection.state().then(onResponse, () => {
        timeout.cancel();
        this.close();
        resolve(undefined);
      });
    }).finally(() => {
      if (this.#inFlightPoll === request) this.#inFlightPoll = undefined;
    });
    this.#inFlightPoll = request;
    return request;
  }

  #setPhase(phase: SessionPhase): void {
    if (this.#phase === phase || this.#phase === "closed") return;
    this.#phase = phase;
    this.#options.onChange();
  }
}
