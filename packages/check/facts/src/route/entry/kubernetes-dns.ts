import {
  formatList,
  type Host,
  isIpAddress,
  isLoopback,
  type Service,
} from "@leaderlab/check-model";
import { mapServicePort, mayShareNamespace, selectPods } from "./select-pods.ts";
import { type Lookup, type Mistake, stripKind, type Topology } from "./topology.ts";

/** One interpretation of a DNS name of the form `[POD.]SERVICE[.NAMESPACE[.svc[.DOMAIN]]]`. */
interface ServiceName {
  readonly pod?: string;
  readonly service: string;
  readonly namespace: string | undefined;
}

/** Resolves an address as the cluster's DNS and kube-proxy do for a pod of `from`. */
export function lookUpInKubernetes(
  address: string,
  port: number | undefined,
  from: Host,
  topology: Topology,
): Lookup {
  if (isLoopback(address))
    return { endpoints: [{ host: from, ordinal: 0, port, isLoopback: true }] };
  if (isIpAddress(address)) return { endpoints: [] };
  // An SRV name such as `_grpc._tcp.lnd` starts with the name of a port.
  const [, portName, name = ""] =
    /^(?:_([^.]+)\._tcp\.)?(.*?)\.?$/.exec(address.toLowerCase()) ?? [];
  const candidates = parseName(name, from, topology);
  for (const candidate of candidates) {
    const service = topology.services.find(
      (item) =>
        stripKind(item) === candidate.service &&
        mayShareNamespace(item.namespace, candidate.namespace),
    );
    if (service === undefined) continue;
    if (candidate.pod !== undefined) return lookUpPod(candidate.pod, port, service, topology);
    return lookUpService(service, portName ?? port, topology);
  }
  const [candidate] = candidates;
  return candidate === undefined
    ? { endpoints: [] }
    : explainUnknownName(address, candidate, topology);
}

/** Returns the possible interpretations of a name, the likeliest first. A name outside the cluster domain has none. */
function parseName(
  name: string,
  from: Host,
  { hosts, services }: Topology,
): readonly ServiceName[] {
  const shortName = name.replace(/\.svc(?:\..*)?$/, "");
  const [first = "", second, third, ...more] = shortName.split(".");
  const namespace = from.pod?.namespace;
  const isPod = hosts.some(({ pod }) => pod?.names.includes(first));
  const isService = (label?: string) => services.some((item) => stripKind(item) === label);
  if (second === undefined) return [{ service: first, namespace }];
  if (more.length > 0) return [];
  if (third !== undefined) {
    const isSubdomain = hosts.some(({ pod }) => pod?.subdomain?.name === second);
    const isInternal = shortName !== name || isService(second) || isSubdomain;
    return isInternal ? [{ pod: first, service: second, namespace: third }] : [];
  }
  const asService = { service: first, namespace: second };
  const asPod = { pod: first, service: second, namespace };
  if (shortName !== name) return [asService];
  if (isService(first)) return isService(second) && isPod ? [asPod, asService] : [asService];
  return isPod || isService(second) ? [asPod] : [];
}

function lookUpService(
  service: Service,
  port: number | string | undefined,
  topology: Topology,
): Lookup {
  const { pods } = selectPods(service, topology);
  const isBalanced = !service.isHeadless;
  // The name of a headless Service resolves to the pods themselves, so its ports play no part.
  if (port === undefined || (service.isHeadless && typeof port === "number"))
    return { service, isBalanced, endpoints: pods.map((pod) => ({ ...pod, port })) };
  const servicePort = service.ports.find((item) => item.port === port || item.name === port);
  if (servicePort !== undefined)
    return { service, isBalanced, ...mapServicePort(servicePort, pods) };
  if (pods.length === 0) return { service, endpoints: [] };
  const offered = service.ports.map((item) =>
    typeof port === "number" ? item.port : `${item.name}`,
  );
  const mistake = {
    message: `${service.name} has no port ${port}, only ${formatList(offered)}`,
    advice: `Use one of its ports, or add ${port} to them.`,
  };
  return { service, endpoints: [], mistake };
}

function lookUpPod(
  name: string,
  port: number | undefined,
  service: Service,
  topology: Topology,
): Lookup {
  const { pods } = selectPods(service, topology);
  // An empty selection is reported as a defect of the Service instead.
  if (pods.length === 0) return { service, endpoints: [] };
  const names = pods.flatMap(({ host, ordinal }) => host.pod?.names[ordinal] ?? []);
  const pod = pods.find(({ host, ordinal }) => host.pod?.names[ordinal] === name);
  const fail = (mistake: Mistake) => ({ service, endpoints: [], mistake });
  if (pod === undefined) {
    const known =
      names.length === 0 ? "its pods have no fixed names" : `its pods are ${formatList(names)}`;
    return fail({
      message: `${service.name} selects no pod called ${name}: ${known}`,
      advice: "List exactly the pods of the StatefulSet, or change its replicas or the selector.",
    });
  }
  const subdomain = pod.host.pod?.subdomain;
  if (subdomain?.name !== stripKind(service)) {
    return fail({
      message: `the pods of ${pod.host.name} have no DNS names under ${stripKind(service)}, because its serviceName is ${subdomain?.name ?? "not set"}`,
      advice: `Use the name of the headless Service both as serviceName and in the proxy's addresses.`,
      position: service.isHeadless ? (subdomain ?? pod.host).position : undefined,
    });
  }
  const endpoints = [{ ...pod, port }];
  if (service.isHeadless) return { service, endpoints };
  const mistake = {
    message: `${service.name} is not headless, and Kubernetes promises the pods' DNS names only for a headless Service`,
    advice: `Set clusterIP: None in ${service.name}.`,
    position: service.position,
    uncertainty: { condition: "the cluster's DNS does not serve them anyway" },
  } as const;
  return { service, endpoints, mistake };
}

function explainUnknownName(address: string, candidate: ServiceName, topology: Topology): Lookup {
  const { services, nodes } = topology;
  const fail = (message: string, advice: string) => ({
    endpoints: [],
    mistake: { message, advice },
  });
  const elsewhere = services.find((item) => stripKind(item) === candidate.service);
  if (elsewhere !== undefined) {
    return fail(
      `${address} does not resolve: ${elsewhere.name} is in namespace ${elsewhere.namespace}, not ${candidate.namespace}`,
      `Put the Service, the pods and this address into one namespace.`,
    );
  }
  const owner = [...nodes.keys()].find(({ pod }) =>
    pod?.names.includes(candidate.pod ?? candidate.service),
  );
  const subdomain = owner?.pod?.subdomain?.name;
  if (subdomain !== undefined && subdomain !== candidate.service) {
    return fail(
      `${address} does not resolve: there is no Service ${candidate.service}, and the pods' names are under ${subdomain}`,
      `Write ${candidate.pod ?? candidate.service}.${subdomain}, followed by the namespace and svc.cluster.local.`,
    );
  }
  const headless = services.find(
    (item) =>
      item.isHeadless && selectPods(item, topology).pods.some(({ host }) => nodes.has(host)),
  );
  if (headless === undefined) return { endpoints: [], missingService: candidate.service };
  return fail(
    `${address} does not resolve: there is no Service ${candidate.service}, and the pods' headless Service is ${stripKind(headless)}`,
    `Use one name for the headless Service, for serviceName and in this address.`,
  );
}
