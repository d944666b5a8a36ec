import { parseDuration } from "@leaderlab/clock";
import {
  type Cluster,
  type InvoiceWorkload,
  type InvoiceWorkloadParts,
  type ReadinessProbes,
  type StatePredicate,
  startInvoiceWorkload,
  startLivenessProbes,
  startReadinessProbes,
  toInvoiceEvent,
} from "@leaderlab/cluster-core/memory";
import type { ProbeSettings } from "@leaderlab/lnd-timing";
import type { ParsedScenario } from "./scenario.ts";

/** Configures which wallet states pass the nodes' probes. */
export interface ScenarioProbes {
  /** The states that pass the readiness probe. Default: SERVER_ACTIVE. */
  readonly readiness?: StatePredicate | undefined;
  /** The states that pass the liveness probe. Default: no liveness probe. */
  readonly liveness?: StatePredicate | undefined;
  /** The readiness probe's timings. Default: the Kubernetes defaults. */
  readonly settings?: Partial<ProbeSettings>;
}

/**
 * Starts the probes and the invoice client that a scenario configures, and records their results on
 * the timeline. Returns a function that stops them.
 */
export function startClients(
  {
    probes,
    invoices,
    isDryRun = false,
  }: Pick<ParsedScenario, "probes" | "invoices"> & { readonly isDryRun?: boolean },
  cluster: Cluster,
  { readiness: accepts, liveness, settings = {} }: ScenarioProbes = {},
): () => void {
  const { nodes, clock, timeline } = cluster;
  const readiness = probes
    ? startReadinessProbes({ nodes, clock, settings, ...(accepts && { accepts }) })
    : undefined;
  readiness?.onChange(({ node, isReady }) =>
    timeline.append({ kind: "readinessChanged", node, isReady }),
  );
  const stopLiveness =
    liveness && startLivenessProbes({ nodes, clock, timeline, accepts: liveness });
  const stopInvoices =
    invoices === undefined
      ? undefined
      : addInvoices({ periodMs: parseDuration(invoices) ?? 0, isDryRun }, cluster, readiness);
  return () => {
    readiness?.stop();
    stopLiveness?.();
    stopInvoices?.();
  };
}

/** Starts adding invoices once a node is serving. Returns a function that stops the client. */
function addInvoices(
  options: Pick<InvoiceWorkloadParts, "periodMs" | "isDryRun">,
  { nodes, clock, timeline, proxy }: Cluster,
  readiness: ReadinessProbes | undefined,
): () => void {
  let workload: InvoiceWorkload | undefined;
  let nextIndex = 0;
  /**
   * Picks the proxy if there is one, and otherwise round-robins over the ready nodes, like a
   * Kubernetes Service.
   */
  const target = () => {
    if (proxy !== undefined) return proxy;
    // A client knows nothing of the election, so in a split brain it stays with the first node.
    if (readiness === undefined) return nodes.find(({ state }) => state === "SERVER_ACTIVE");
    const ready = nodes.filter(({ name }) => readiness.isReady(name));
    return ready[nextIndex++ % Math.max(1, ready.length)];
  };
  const start = () => {
    workload ??= startInvoiceWorkload({
      clock,
      ...options,
      target,
      onResult: (result, hungMs) => timeline.append(toInvoiceEvent(result, hungMs)),
    });
  };
  if (nodes.some(({ state }) => state === "SERVER_ACTIVE")) start();
  const unsubscribe = timeline.onEvent((event) => {
    if (event.kind === "state" && event.state === "SERVER_ACTIVE") start();
  });
  return () => {
    unsubscribe();
    workload?.stop();
  };
}
