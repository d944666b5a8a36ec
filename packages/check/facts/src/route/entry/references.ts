import type { Infrastructure, LinkDefect, ServiceReference } from "@leaderlab/check-model";
import { apis } from "../../common/sockets.ts";
import type { EntryContext } from "./backends.ts";
import { mapServicePort, mayShareNamespace, selectPods } from "./select-pods.ts";
import { stripKind } from "./topology.ts";
import type { Entry } from "./trace-entry.ts";
import { findApi, findPoolsAt } from "./trace-pools.ts";

/** Adds the defects of objects, such as an Ingress, that refer to one of the cluster's Services. */
export function applyReferences(
  entry: Entry,
  context: EntryContext,
  infrastructure: Infrastructure | undefined,
): Entry {
  const defects = (infrastructure?.references ?? []).flatMap(
    (item) => checkReference(item, entry, context) ?? [],
  );
  const defectList = entry.fronts.length > 0 ? "frontDefects" : "backendDefects";
  return { ...entry, [defectList]: [...entry[defectList], ...defects] };
}

function checkReference(
  { subject, name, namespace, port, isRoute, position }: ServiceReference,
  entry: Entry,
  context: EntryContext,
): LinkDefect | undefined {
  const service = context.services.find(
    (item) => stripKind(item) === name && mayShareNamespace(item.namespace, namespace),
  );
  const front = entry.fronts.find((item) => item.service !== service)?.service;
  const frontAdvice = `Name ${front?.name ?? "a Service that leads only to the leader"}.`;
  const report = (
    problem: string,
    advice: string,
    unread = isRoute ? undefined : "what this object does with it is not known",
  ): LinkDefect => ({
    subject,
    message: `${subject} names Service ${name}, which ${problem}`,
    advice,
    position,
    uncertainty: unread === undefined ? undefined : { unread },
  });
  if (service === undefined)
    return isRoute && Number(port) === apis.gRPC.port
      ? report("is not in the checked files", frontAdvice, "pass its manifest too")
      : undefined;
  const pools = [...entry.pools.keys()];
  const { pods, leaderLabel } = selectPods(service, context);
  if (!pods.some(({ host }) => context.nodes.has(host) || pools.some((pool) => pool.host === host)))
    return undefined;
  const ports = service.ports.filter((item) =>
    [undefined, item.name, `${item.port}`].includes(port),
  );
  if (ports.length === 0) return report(`has no port ${port ?? "at all"}`, "Use one of its ports.");
  const reachesNodes = ports
    .flatMap((item) => mapServicePort(item, pods).endpoints)
    .some((item) => findApi(item, context) && findPoolsAt(item, pools).length === 0);
  // If readiness is meant to find the leader, the probe or the Service gets the finding instead.
  const findsLeader =
    leaderLabel !== undefined ||
    entry.readinessServices.includes(service) ||
    !context.includesStandbys(service);
  return reachesNodes && pods.length > 1 && !findsLeader
    ? report("includes standbys, and they serve no requests", frontAdvice)
    : undefined;
}
