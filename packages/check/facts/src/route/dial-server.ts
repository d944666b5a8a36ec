import {
  type DeployedProgram,
  hasPlaceholder,
  type Infrastructure,
  type NamedService,
  type Position,
  type Uncertainty,
} from "@leaderlab/check-model";
import { type Address, isLocalHost } from "./addresses.ts";
import { mayShareNamespace } from "./entry/select-pods.ts";
import type { Member } from "./members.ts";
import {
  detectServer,
  hasIndependentReplicas,
  identifyServer,
  listClientPorts,
  type ServerKind,
} from "./servers.ts";

/** The result of resolving a member's etcd or Postgres address. */
export interface Dialed {
  /** Identifies the server: two addresses that lead to the same data have the same key. */
  readonly key: string;
  readonly server?: DeployedProgram | undefined;
  readonly asyncReplicasAt?: Position | undefined;
  /** Whether the address is local to the node, where a proxy or an etcd member may listen. */
  readonly isLocal?: boolean;
  /** Why the connection fails, or does not lead to shared data. */
  readonly problem?: Problem | undefined;
}

const etcdPeerPort = 2380;

interface Problem {
  readonly message: string;
  readonly advice: string;
  /** Whether the connection works, but leads to a server that the nodes do not share. */
  readonly isUnshared?: boolean;
  readonly uncertainty?: Uncertainty | undefined;
}

interface DialRequest extends Address {
  readonly member: Member;
  readonly kind: ServerKind;
  readonly infrastructure: Infrastructure;
}

/** Follows an address through the Services and containers of the checked files. */
export function dialServer(
  member: Member,
  kind: ServerKind,
  address: Address,
  infrastructure: Infrastructure | undefined,
): Dialed {
  const { host, port } = address;
  const key = `${host.replace(/\.svc\b.*/, "")}:${port}`;
  if (member.program === undefined || infrastructure === undefined)
    return { key, isLocal: isLocalHost(host) };
  const dial = { ...address, member, kind, infrastructure };
  if (isLocalHost(host)) return { key, ...dialLocalhost(dial) };
  if (hasPlaceholder(host.split(".")[0] ?? "")) return { key };
  const found = member.program.names === undefined ? dialService(dial) : dialContainer(dial);
  return { ...found, key: found.server === undefined ? key : identifyServer(found.server) };
}

type DialResult = Omit<Dialed, "key">;

function dialLocalhost({ member, kind, host, infrastructure }: DialRequest): DialResult {
  const { program, pod } = member;
  const neighbors = [
    ...pod,
    ...infrastructure.programs.filter(({ sharedNetwork }) => sharedNetwork === program?.owner),
  ].filter((other) => other !== program && other.runs !== "init" && other.runs !== "hook");
  const localServer = neighbors.find((other) => detectServer(other) === kind);
  const advice = `Use the address of one ${kind} that all nodes share.`;
  if (localServer !== undefined && hasIndependentReplicas(localServer)) {
    const message = `each pod dials the ${kind} in its own pod`;
    return { problem: { message, advice, isUnshared: true } };
  }
  const isServerProxy = ({ image, text }: DeployedProgram) =>
    kind === "etcd"
      ? /etcd|2379/.test(image + text)
      : /sql|pgbouncer|pgcat|pgpool|odyssey|alloydb|5432/.test(image + text) &&
        !/\blncli\b/.test(text);
  if (localServer === undefined && neighbors.some(isServerProxy)) return {};
  const mayBeForwarded = neighbors.some(({ image }) =>
    /haproxy|envoy|nginx|socat|tunnel/.test(image),
  );
  const isSocket = host === "" || host.startsWith("/");
  if (localServer || mayBeForwarded || isSocket || program?.sharedNetwork !== undefined)
    return { isLocal: true };
  const message = `${host} is the node's own ${program?.names ? "container" : "pod"}, in which no ${kind} runs`;
  return { problem: { message, advice } };
}

function dialContainer(dial: DialRequest): DialResult {
  const { member, host, port, infrastructure } = dial;
  const { networks } = member.program ?? {};
  const target = infrastructure.programs.find(({ names = [] }) =>
    names.some((name) => name.toLowerCase() === host),
  );
  if (target === undefined) {
    // Compose also names each container PROJECT-SERVICE-NUMBER.
    const mayBeExternal =
      networks === undefined || host.includes(".") || /[-_].+[-_]\d+$/.test(host);
    return mayBeExternal ? {} : { problem: explainWrongName(dial, `no service is called ${host}`) };
  }
  if (networks && target.networks?.every((network) => !networks.includes(network))) {
    const message = `${target.owner} is on none of the networks of ${member.name}, so its name does not resolve`;
    const advice = `Add ${member.name} to the network ${target.networks[0]}.`;
    return { problem: { message, advice } };
  }
  return checkServer(dial, [target], port, target.owner);
}

function dialService(dial: DialRequest): DialResult {
  const { member, kind, host, port, infrastructure } = dial;
  const labels = host.replace(/\.svc\b.*/, "").split(".");
  const podNamespace = member.program?.namespace;
  const findService = ([name, namespace = podNamespace, ...rest]: readonly (
    | string
    | undefined
  )[]) => {
    if (rest.length > 0) return undefined;
    const mayBeInNamespace = (actual: string | undefined) =>
      hasPlaceholder(namespace ?? "") || mayShareNamespace(actual ?? podNamespace, namespace);
    return infrastructure.services.find(
      (item) => item.name === name && mayBeInNamespace(item.namespace),
    );
  };
  const governingService = /-\d+$/.test(labels[0] ?? "") ? findService(labels.slice(1)) : undefined;
  const service = governingService ?? findService(labels);
  if (service === undefined) {
    const sameName = infrastructure.services.find(({ name }) => name === labels[0]);
    const mayBeExternal =
      labels.length > 1 && (labels.length > 2 || !sameName) && !/\.svc\b/.test(host);
    if (mayBeExternal) return {};
    const reason = sameName
      ? `Service ${sameName.name} is in the namespace ${sameName.namespace ?? podNamespace}, so ${host} does not lead to it`
      : `no Service has the name ${host}`;
    return { problem: explainWrongName(dial, reason) };
  }
  const name = `Service ${service.name}`;
  if (service.primaryService !== undefined) {
    const message = `${name} sends connections to read-only replicas, where a leader cannot write`;
    const advice = `Use the primary's Service, ${service.primaryService}.`;
    return { problem: { message, advice } };
  }
  const isDirect = service.isHeadless || governingService !== undefined;
  const target = isDirect || port === undefined ? undefined : service.ports.get(port);
  if (!isDirect && port !== undefined && target === undefined && service.ports.size > 0) {
    const ports = [...service.ports.keys()];
    const message = `${name} has no port ${port}, only ${ports.join(" and ")}`;
    return { problem: { message, advice: `Use port ${ports[0]}, or add ${port} to ${name}.` } };
  }
  if (service.asyncReplicasAt !== undefined) return { asyncReplicasAt: service.asyncReplicasAt };
  const pods = infrastructure.programs.filter((program) => isSelected(service, program));
  const unselected = infrastructure.programs.find((program) => detectServer(program) === kind);
  if (pods.length === 0 && service.selector.size > 0 && unselected !== undefined) {
    const advice = `Select the labels of the pods of ${unselected.owner}.`;
    return { problem: { message: `${name} selects no pod, so it leads to no ${kind}`, advice } };
  }
  if (target === undefined || /^\d+$/.test(target))
    return checkServer(dial, pods, target ? Number(target) : port, name);
  const namedPort = pods.flatMap(({ namedPorts }) => namedPorts?.get(target) ?? [])[0];
  if (namedPort !== undefined || pods.length === 0) return checkServer(dial, pods, namedPort, name);
  const message = `${name} sends port ${port} to the port named ${target}, which its pods do not have`;
  return { problem: { message, advice: `Set the targetPort to ${kind}'s client port.` } };
}

function isSelected({ selector, namespace }: NamedService, program: DeployedProgram): boolean {
  return (
    selector.size > 0 &&
    mayShareNamespace(namespace, program.namespace) &&
    [...selector].every(([key, value]) => program.labels?.get(key) === value)
  );
}

/** Reports an undefined host name, but only if the files deploy this kind of server under another name. */
function explainWrongName(
  { member, kind, infrastructure }: DialRequest,
  reason: string,
): Problem | undefined {
  const { programs, services } = infrastructure;
  const server = programs.find((program) => detectServer(program) === kind);
  const service = services.find((item) => server !== undefined && isSelected(item, server));
  const isElsewhere = !mayShareNamespace(service?.namespace, member.program?.namespace);
  const name =
    server?.names?.[0] ?? (service && service.name + (isElsewhere ? `.${service.namespace}` : ""));
  if (name === undefined) return undefined;
  return {
    message: `${reason}; the ${kind} in these files is ${name}`,
    advice: `Use the host ${name}.`,
    uncertainty: service && { condition: "no Service outside these files has that name" },
  };
}

function checkServer(
  { kind }: DialRequest,
  programs: readonly DeployedProgram[],
  port: number | undefined,
  name: string,
): DialResult {
  const server = programs.find((program) => detectServer(program) === kind);
  if (server === undefined) {
    const other = programs.flatMap((program) => detectServer(program) ?? [])[0];
    const advice = `Use the address of ${kind}.`;
    return other ? { problem: { message: `${name} is ${other}, not ${kind}`, advice } } : {};
  }
  const ports = listClientPorts(server);
  if (port !== undefined && ports !== undefined && !ports.includes(port)) {
    const message = `the ${kind} in ${name} serves clients on port ${ports[0]}, not ${port}`;
    // Some versions of etcd also answer clients on their peer port.
    const uncertainty =
      kind === "etcd" && port === etcdPeerPort
        ? { condition: "that etcd serves no clients on its peer port" }
        : undefined;
    return { server, problem: { message, advice: `Use port ${ports[0]}.`, uncertainty } };
  }
  if (!hasIndependentReplicas(server)) return { server };
  const message = `the ${server.replicas} replicas of ${server.owner} are separate servers that share no data`;
  const advice = `Run one replica of ${server.owner}, or configure its replicas as a cluster.`;
  // Another image, a variable or an init container may still join the replicas.
  const isPlainEtcd =
    /(?:coreos|etcd-development|k8s\.io)\/etcd\b/.test(server.image) && !server.text.includes("$");
  const mayBeClustered = !isPlainEtcd || programs.some(({ runs }) => runs === "init");
  const uncertainty = mayBeClustered
    ? { condition: "neither the image nor an init container joins them" }
    : undefined;
  return { server, problem: { message, advice, uncertainty, isUnshared: true } };
}
