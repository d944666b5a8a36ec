import { type MetricFamily, type Sample, singleMetric } from "@leaderlab/golang";
import type { CheckType, HealthObserver } from "../http/health-endpoints.ts";
import { LabelledCounter } from "./instruments.ts";

/** Counts health checks and their results. Mirrors: etcd server/etcdserver/api/etcdhttp/health.go. */
export class HealthMetrics implements HealthObserver {
  readonly #latestResults = new Map<string, Sample>();
  readonly #checks = new LabelledCounter();
  #successes = 0;
  #failures = 0;

  health(isHealthy: boolean): void {
    if (isHealthy) this.#successes += 1;
    else this.#failures += 1;
  }

  check(type: CheckType, name: string, isHealthy: boolean): void {
    this.#latestResults.set(`${type}/${name}`, {
      labels: { type, name },
      value: isHealthy ? 1 : 0,
    });
    this.#checks.add({ type, name, status: isHealthy ? "success" : "error" });
  }

  families(): readonly MetricFamily[] {
    return [
      singleMetric(
        "counter",
        "etcd_server_health_success",
        "Total successful /health checks.",
        this.#successes,
      ),
      singleMetric(
        "counter",
        "etcd_server_health_failures",
        "Total failed /health checks.",
        this.#failures,
      ),
      {
        type: "gauge",
        name: "etcd_server_healthcheck",
        help: "The latest result of each /livez and /readyz check: 1 for success.",
        samples: [...this.#latestResults.values()],
      },
      {
        type: "counter",
        name: "etcd_server_healthchecks_total",
        help: "Total /livez and /readyz checks, by result.",
        samples: this.#checks.samples,
      },
    ];
  }
}
