import type { ProbeTimings } from "../../model/deployment/probe.ts";

/** How Docker sees a container that has a healthcheck. */
export type HealthStatus = "starting" | "healthy" | "unhealthy";

/** Docker's monitor of one container. The first check comes one interval after the start. */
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

  /** Takes the result of the check that is due. Failures in the start period do not count until one has passed. */
  take(isPass: boolean): void {
    const { periodMs, graceMs = 0, failureThreshold } = this.#timings;
    const isEarly = this.status === "starting" && this.nextMs - this.#startedMs < graceMs;
    this.nextMs += periodMs;
    if (isPass) {
      this.#failures = 0;
      this.status = "healthy";
    } else if (!isEarly) {
      this.#failures += 1;
      if (this.#failures >= failureThreshold) this.status = "unhealthy";
    }
  }
}
