import type { ProbeTimings } from "@leaderlab/check-model";

export type HealthStatus = "starting" | "healthy" | "unhealthy";

/** Docker's health monitor for one container. The first check runs one interval after the start. */
export class ContainerHealth {
  status: HealthStatus = "starting";
  nextMs: number;
  readonly #timings: ProbeTimings;
  readonly #startedMs: number;
  #failures = 0;

  constructor(timings: ProbeTimings, startedMs: number) {
    this.#timings = timings;
    this.#startedMs = startedMs;
    this.nextMs = startedMs + timings.periodMs;
  }

  /** Records the next check's result. In the start period, failures before the first pass are ignored. */
  record(isPass: boolean): void {
    const { periodMs, graceMs = 0, failureThreshold } = this.#timings;
    const isInStartPeriod = this.status === "starting" && this.nextMs - this.#startedMs < graceMs;
    this.nextMs += periodMs;
    if (isPass) {
      this.#failures = 0;
      this.status = "healthy";
    } else if (!isInStartPeriod) {
      this.#failures += 1;
      if (this.#failures >= failureThreshold) this.status = "unhealthy";
    }
  }
}
