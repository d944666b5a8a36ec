import { type MetricFamily, singleMetric } from "@leaderlab/golang";
import { readProcessStats } from "../../common/process-stats.ts";

/** Returns the process metrics, omitting those that this platform does not provide. */
export function processFamilies(): readonly MetricFamily[] {
  const stats = readProcessStats();
  const gauge = (name: string, help: string, value: number | undefined) =>
    singleMetric("gauge", name, help, value);
  const counter = (name: string, help: string, value: number | undefined) =>
    singleMetric("counter", name, help, value);
  return [
    counter(
      "process_cpu_seconds_total",
      "Total user and system CPU time in seconds.",
      stats.cpuSeconds,
    ),
    gauge(
      "process_start_time_seconds",
      "Unix time at which the process started.",
      stats.startedSeconds,
    ),
    gauge("process_resident_memory_bytes", "Resident memory size.", stats.residentBytes),
    gauge("process_virtual_memory_bytes", "Virtual memory size.", stats.virtualBytes),
    gauge(
      "process_virtual_memory_max_bytes",
      "Maximum virtual memory size.",
      // Like Go's client, which writes "unlimited" as the largest 64-bit integer.
      stats.maxVirtualBytes === undefined ? undefined : Math.min(stats.maxVirtualBytes, 2 ** 64),
    ),
    gauge("process_open_fds", "Open file descriptors.", stats.openFds),
    gauge("process_max_fds", "Maximum open file descriptors.", stats.maxFds),
    gauge("os_fd_used", "Open file descriptors.", stats.openFds),
    gauge("os_fd_limit", "Maximum open file descriptors.", stats.maxFds),
    counter("process_network_receive_bytes_total", "Bytes received.", stats.receivedBytes),
    counter("process_network_transmit_bytes_total", "Bytes sent.", stats.transmittedBytes),
  ];
}
