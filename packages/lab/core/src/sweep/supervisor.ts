import type { Clock } from "@leaderlab/clock";
import type { LabPoints } from "../points/lab-points.ts";

/** The pause between two checks of whether the app still runs. */
const intervalMs = 100;
/** An app that exits more often than this after one fault is left down, and fails its check. */
const maxRestartsPerFault = 5;

/** The dependencies of `Supervisor`. */
export interface SupervisorDeps {
  readonly points: Pick<LabPoints, "injection">;
  readonly realClock: Clock;
  /** Aborts when the sweep ends. */
  readonly signal: AbortSignal;
}

/** Restarts an app that has exited as soon as lnd serves again, as systemd or Kubernetes would. */
export class Supervisor {
  /** How often the app has been restarted since `reset`. */
  restartCount = 0;
  /** Settles when the latest restart has ended, and rejects if that has failed. */
  restarting: Promise<void> = Promise.resolve();
  readonly #deps: SupervisorDeps;

  constructor(deps: SupervisorDeps) {
    this.#deps = deps;
  }

  /** Watches the app until the sweep ends. */
  start(hasExited: () => Promise<boolean>, restart: () => Promise<void>): void {
    // The sweep learns of a failed restart from `restarting`.
    this.#watch(hasExited, restart).catch(() => {});
  }

  reset(): void {
    this.restartCount = 0;
  }

  async #watch(hasExited: () => Promise<boolean>, restart: () => Promise<void>): Promise<void> {
    const { points, realClock, signal } = this.#deps;
    for (; ; await realClock.sleep(intervalMs, signal)) {
      if (this.restartCount >= maxRestartsPerFault || !(await hasExited())) continue;
      const { injection } = points;
      if (injection) injection.hasAppExited = true;
      this.restartCount += 1;
      // Many apps cannot start while lnd is down.
      this.restarting = Promise.resolve(injection?.serving).then(() => {
        signal.throwIfAborted();
        return restart();
      });
      await this.restarting;
    }
  }
}
