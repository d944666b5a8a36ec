import {
  type Deployment,
  type EntryLink,
  formatList,
  type Host,
  isSamePosition,
  type LinkDefect,
  lndPools,
  type NodeGroup,
  type ResolvedLink,
  selectsWorkload,
  type Workload,
} from "@leaderlab/check-model";
import { listUnevaluated, listUnknownCheckNotices } from "../pools/unknown-checks.ts";
import type { ResultsByProbe } from "../probes/probe-results.ts";
import { breakLink } from "./create-link.ts";
import type { EntryContext } from "./entry/backends.ts";
import { describeAccess } from "./entry/client-access.ts";
import { applyClients } from "./entry/clients.ts";
import { applyLabelers, describeLabelAssumption } from "./entry/labelers.ts";
import { resolveListenLink } from "./entry/listen-link.ts";
import { applyReferences } from "./entry/references.ts";
import { observeRoutedPools } from "./entry/routed-pools.ts";
import { createTopology } from "./entry/topology.ts";
import { type Entry, traceEntry } from "./entry/trace-entry.ts";
import { applyEntryPolicies } from "./policies/entry-policies.ts";

/** Resolves the `entry` and `listen` links: how a request gets from a client to a node's port. */
export async function resolveEntryLinks(
  group: NodeGroup,
  deployment: Deployment,
  probeResults: ResultsByProbe,
) {
  const topology = createTopology(group, deployment);
  const context: EntryContext = {
    ...topology,
    includesStandbys: (service) =>
      service.publishesNotReady ||
      group.workloads.some(
        (workload) =>
          selectsWorkload(service, workload) && isReadyAsStandby(workload, probeResults),
      ),
  };
  const { infrastructure } = deployment;
  const withLabelers = applyLabelers(traceEntry(context), context, infrastructure);
  const traced = applyReferences(withLabelers, context, infrastructure);
  const entry = applyEntryPolicies(applyClients(traced, context, infrastructure), infrastructure);
  const front = resolveFrontLink(entry, context);
  const proxy =
    (await resolveProxyLink(entry, context)) ??
    (front === undefined || !entry.readinessServices.length
      ? resolveUnreadProxy(context)
      : undefined);
  const resolved = [front, proxy].filter((link) => link !== undefined);
  const [first = resolveFallbackEntry(deployment, entry), ...others] = resolved;
  const listen = resolveListenLink(entry.receptions, context);
  const isLabeled =
    entry.lacksLeaderLabel === true ||
    entry.fronts.some(({ leaderLabel }) => leaderLabel !== undefined);
  const clientFacing = [
    ...entry.readinessServices,
    ...entry.discoveryServices.filter(({ isHeadless }) => isHeadless),
  ];
  const ignoresReadiness =
    entry.readinessServices.length === 0 &&
    (proxy !== undefined || isLabeled || isHealthUnused(group, deployment));
  const hasOnlySingleNodePools =
    entry.pools.size > 0 && [...entry.pools.values()].every((chooser) => chooser === "none");
  const assumption = first.assumption ?? describeLabelAssumption(entry, context);
  return {
    links: [{ ...first, assumption }, ...others, ...(listen ? [listen] : [])],
    blocks: entry.blocks,
    access: describeAccess(entry, context),
    findsLeader: ignoresReadiness && !hasOnlySingleNodePools,
    internalServices: (deployment.kubernetes?.services ?? []).filter(
      (service) =>
        resolved.length > 0 &&
        group.workloads.some((workload) => selectsWorkload(service, workload)) &&
        !clientFacing.some(({ name }) => name === service.name),
    ),
  };
}

function isReadyAsStandby({ containers }: Workload, results: ResultsByProbe): boolean {
  return containers.every(
    ({ probes, proxied }) =>
      proxied.every(({ role, reachesAllNodes }) => role !== "readiness" || reachesAllNodes) &&
      probes.every(
        (parsed) =>
          parsed.probe.role !== "readiness" ||
          results.get(parsed)?.verdict("WAITING_TO_START") === "yes",
      ),
  );
}

/** Returns whether no proxy pool or `depends_on` uses the Compose healthchecks to pick one node. */
function isHealthUnused({ nodes }: NodeGroup, { project, pools = [] }: Deployment): boolean {
  if (project === undefined || nodes.length < 2 || lndPools(pools).length > 0) return false;
  const isNode = (name: string) => nodes.some(({ subject }) => subject === `service ${name}`);
  return project.services.every(
    ({ name, dependsOn }) =>
      isNode(name) ||
      dependsOn.filter(({ service, until }) => until === "healthy" && isNode(service)).length !== 1,
  );
}

function createEntryLink(
  link: Omit<EntryLink, "kind" | "defects">,
  allDefects: readonly LinkDefect[],
): ResolvedLink {
  // The servers of a pool, and the pools of a proxy, often share a mistake.
  const isSame = (a: LinkDefect, b: LinkDefect) =>
    a.message === b.message && (a.subject === b.subject || isSamePosition(a.position, b.position));
  const defects = allDefects.filter(
    (defect) => defect === allDefects.find((other) => isSame(defect, other)),
  );
  const entry = { ...link, kind: "entry", defects } as const;
  return defects[0] === undefined ? entry : breakLink(entry, defects[0].position);
}

function resolveFrontLink(entry: Entry, { nodes }: EntryContext): ResolvedLink | undefined {
  const { fronts, frontDefects, pools, receptions } = entry;
  const defects = [...frontDefects, ...(pools.size === 0 ? entry.backendDefects : [])];
  const [first] = fronts;
  if (first !== undefined) {
    const { position } = first.service;
    const label = fronts.find(
      ({ leaderLabel }) => leaderLabel?.isSetInFiles === false,
    )?.leaderLabel;
    const text = formatList(fronts.map(({ service }) => service.name));
    const advice = `Add the controller that gives the leader's pod the label ${label?.text}.`;
    if (label) return createEntryLink({ status: "unknown", advice, text, position }, defects);
    return createEntryLink({ status: "sound", text, position }, defects);
  }
  const [outermost] = pools.keys();
  if (outermost === undefined) return undefined;
  const { compose, pod, name, position } = outermost.host;
  if (compose !== undefined) {
    const ports = compose.ports.filter((item) =>
      receptions.some(({ arrival }) => arrival.position === item.position),
    );
    const text = `port ${formatList(ports.map(({ published, port }) => published ?? port))}`;
    return (
      ports[0] && createEntryLink({ status: "sound", text, position: ports[0].position }, defects)
    );
  }
  // A proxy that listens only on loopback is a client's sidecar, and needs no Service.
  const isLocal = outermost.proxy.listeners?.every(({ host }) => /^(?:127\.|localhost)/.test(host));
  if (pod?.hasHostPort || (isLocal && !nodes.has(outermost.host))) return undefined;
  const advice = `Add the Service that selects the pods of ${name}.`;
  return createEntryLink({ status: "unknown", text: "no Service", advice, position }, defects);
}

async function resolveProxyLink(
  { pools, backendDefects }: Entry,
  context: EntryContext,
): Promise<ResolvedLink | undefined> {
  const traced = [...pools.keys()];
  const position = traced[0]?.pool.position;
  if (position === undefined) return undefined;
  const hops = traced.flatMap(({ proxy, servers }) => [
    proxy.traits.title,
    ...(new Set(servers.map(({ service }) => service)).size === 1
      ? [servers[0]?.service?.name]
      : []),
  ]);
  const text = [...new Set(hops)].filter(Boolean).join(" → ");
  const hasUnknownPorts = traced.some(({ proxy }) => proxy.listeners === undefined);
  const assumption = hasUnknownPorts
    ? "The ports on which it listens were not compared with those that clients dial."
    : undefined;
  const proxies = traced.map(({ proxy }) => proxy);
  const link = {
    text,
    position,
    assumption,
    proxies,
    pools: await observeRoutedPools(pools, context),
  };
  const [skipped] = listUnevaluated(traced.map(({ pool }) => pool));
  if (skipped !== undefined) {
    const unknown = { ...link, position: skipped.position ?? position, isUnreadable: true };
    const advice = `Its ${skipped.message}.`;
    return createEntryLink({ ...unknown, status: "unknown", advice }, backendDefects);
  }
  const [unverified] = link.pools
    .filter(({ isLoadBalanced }) => isLoadBalanced)
    .flatMap(listUnknownCheckNotices);
  if (unverified !== undefined) {
    const advice = `Let it check /v1/state on lnd's REST port: ${unverified.message}.`;
    return createEntryLink(
      { ...link, status: "unknown", advice, isUnreadable: true },
      backendDefects,
    );
  }
  const servers = traced.flatMap((item) => item.servers);
  const unresolved = servers.filter(({ endpoints, mistake }) => !endpoints.length && !mistake);
  const missing = unresolved.flatMap(({ missingService }) => missingService ?? []);
  if (unresolved.length === 0) return createEntryLink({ ...link, status: "sound" }, backendDefects);
  const advice =
    missing.length > 0
      ? `Add Service ${formatList(missing)} to the checked files.`
      : `The files do not say what ${formatList(unresolved.map(({ server }) => server.host))} stands for: name the nodes as the files do.`;
  return createEntryLink({ ...link, status: "unknown", advice }, backendDefects);
}

function resolveUnreadProxy({ hosts }: EntryContext): ResolvedLink | undefined {
  const findUnread = ({ proxies }: Host) => proxies.filter(({ unread }) => unread !== undefined);
  const host = hosts.find((item) => findUnread(item).length > 0);
  const proxy = host && findUnread(host)[0];
  if (host === undefined || proxy?.unread === undefined) return undefined;
  const { unread } = proxy;
  return {
    kind: "entry",
    status: "unknown",
    text: proxy.traits.title,
    position: unread.position ?? host.position,
    advice: unread.isInvalid
      ? `Correct its configuration: ${unread.message}.`
      : `Add the configuration that ${host.name} mounts to the checked files.`,
    isUnreadable: unread.isInvalid,
  };
}

function resolveFallbackEntry({ pools = [], kubernetes }: Deployment, entry: Entry): ResolvedLink {
  const [labelPool] = kubernetes === undefined ? lndPools(pools) : [];
  if (labelPool !== undefined) {
    const { position } = labelPool;
    const assumption =
      "Its labels were checked, but its ports and networks were not followed to the nodes.";
    return { kind: "entry", status: "sound", text: "Traefik", position, assumption };
  }
  const [text, advice] =
    kubernetes === undefined
      ? ["no proxy", "Add the proxy that sends clients to the leader, with its configuration."]
      : ["no Service", "Add the Service or proxy that sends clients to the leader."];
  return createEntryLink({ status: "unknown", text, advice }, entry.backendDefects);
}
