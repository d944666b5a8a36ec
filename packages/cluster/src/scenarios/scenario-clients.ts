import type { ProbeSettings } from "@leaderlab/lnd-timing";
import type { JudgeState } from "../clients/ask-state.ts";
import {
  type InvoiceWorkload,
  type InvoiceWorkloadParts,
  invoiceEvent,
  startInvoiceWorkload,
} from "../clients/invoice-workload.ts";
import { startLivenessProbes } from "../clients/liveness-probes.ts";
import { type ReadinessProbes, startReadinessProbes } from "../clients/readiness-probes.ts";
import type { Cluster } from "../cluster/running-cluster.ts";
import { parseSpan } from "../time/parse-span.ts";
import type { Scenario } from "./scenario.ts";

/** The states in which the nodes' probes succeed. */
export interface ScenarioProbes {
  /** Default: SERVER_ACTIVE. */
  readonly readiness?: JudgeState | undefined;
  /** Default: there are no liveness probes. */
  readonly liveness?: JudgeState | undefined;
  /** The timings of the readiness probe; default: Kubernetes' own. */
  readonly settings?: Partial<ProbeSettings>;
}

/**
 * Starts the clients that a scenario asks for; the timeline shows what they see. The returned function stops them.
 */
export function startClients(
  {
    probes,
    invoices,
    isDryRun = false,
  }: Pick<Scenario, "probes" | "invoices"> & { readonly isDryRun?: boolean },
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
      : addInvoices({ periodMs: parseSpan(invoices) ?? 0, isDryRun }, cluster, readiness);
  return () => {
    readiness?.stop();
    stopLiveness?.();
    stopInvoices?.();
  };
}

/** A client that adds invoices from the moment at which a node serves: no client uses a cluster that never did. */
function addInvoices(
  manner: Pick<InvoiceWorkloadParts, "periodMs" | "isDryRun">,
  { nodes, clock, timeline, proxy }: Cluster,
  readiness: ReadinessProbes | undefined,
): () => void {
  let workload: InvoiceWorkload | undefined;
  let next = 0;
  /** Without a proxy, one ready node after the other, as behind a Service of Kubernetes. */
  const target = () => {
    if (proxy !== undefined) return proxy;
    if (readiness === undefined) return nodes.find(({ state }) => state === "SERVER_ACTIVE");
    const ready = nodes.filter(({ name }) => readiness.isReady(name));
    return ready[next++ % Math.max(1, ready.length)];
  };
  const stopWaiting = timeline.onEvent((event) => {
    if (workload !== undefined || event.kind !== "state" || event.state !== "SERVER_ACTIVE") return;
    workload = startInvoiceWorkload({
      clock,
      ...manner,
      target,
      onResult: (result, hungMs) => timeline.append(invoiceEvent(result, hungMs)),
    });
  });
  return () => {
    stopWaiting();
    workload?.stop();
  };
}
