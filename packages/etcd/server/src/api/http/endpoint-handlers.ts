import { after } from "@leaderlab/rpc";
import { alarmName } from "../../common/alarm-wire.ts";
import type { Store } from "../../storage/store.ts";
import type { Metrics } from "../metrics/metrics.ts";
import { debugVarsEndpoint } from "./debug-vars.ts";
import type { HttpHandler } from "./exchange.ts";
import { healthEndpoints } from "./health-endpoints.ts";
import { metricsEndpoint } from "./metrics-endpoint.ts";
import { versionEndpoint } from "./version-endpoint.ts";

export interface EndpointHandlersOptions {
  readonly store: Store;
  /** The program and its arguments, as reported by /debug/vars. */
  readonly commandLine: readonly string[];
  readonly metrics: Metrics;
}

/** The range request that health checks use to probe the store. */
const probeRequest = { key: "\0", rangeEnd: "", limit: 1, keysOnly: true };

/** Returns the handlers for all HTTP endpoints except the gateway, by path. */
export function createEndpointHandlers(
  options: EndpointHandlersOptions,
): ReadonlyMap<string, HttpHandler> {
  const { store, commandLine, metrics } = options;
  const { consensus } = store;
  const read = () => void store.applyAsServer((core) => core.range(probeRequest));
  const health = healthEndpoints(
    {
      alarms: () => store.core.alarms.map(alarmName),
      read,
      linearizableRead: () => after(consensus.confirmRead(), read),
      get hasLeader() {
        return consensus.position.leaderId !== 0n;
      },
      get isLearner() {
        return consensus.position.isLearner;
      },
    },
    metrics.health,
  );
  return new Map<string, HttpHandler>([
    ...health,
    ["/version", versionEndpoint(store)],
    ["/metrics", metricsEndpoint(() => metrics.families(store))],
    ["/debug/vars", debugVarsEndpoint(store, commandLine)],
  ]);
}
