import {
  booleanAt,
  entriesAt,
  findEntry,
  itemsAt,
  nodeAt,
  numberAt,
  type ProxiedPool,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";
import { servicePool } from "../traefik/traefik-pools.ts";
import { readRequestSettings } from "../traefik/traefik-requests.ts";
import { getName, type ListObjects, toProxyObject } from "./objects.ts";

/**
 * Returns a pool for each route of an IngressRoute. A single Service selects pods by readiness. If
 * a route lists several Services, such as one per node, all of them get traffic.
 */
export function ingressRoutePools(
  root: YamlNode,
  listObjects: ListObjects,
): readonly ProxiedPool[] {
  const kind = textAt(root, "kind") ?? "";
  if (!/^IngressRoute(TCP)?$/.test(kind)) return [];
  const subject = `${kind} ${getName(root)}`;
  const protocol = kind === "IngressRouteTCP" ? "tcp" : "http";
  const advice = "Name one Service whose pods have a readiness probe that asks for the state.";
  const findMiddleware = findMiddlewareObject(listObjects);
  const tls = nodeAt(root, "spec", "tls");
  const keepsTls = protocol === "tcp" && (tls === undefined || booleanAt(tls, "passthrough"));
  return itemsAt(root, "spec", "routes").flatMap((route): readonly ProxiedPool[] => {
    const services = itemsAt(route, "services");
    const [first] = services;
    if (first === undefined) return [];
    const { position } = first;
    const scheme = textAt(first, "scheme");
    // The TLS verification settings are in a separate ServersTransport object.
    const transport = protocol === "tcp" ? undefined : scheme === "https" ? "tls" : "plain";
    const servers = services.map((service) => {
      const host = textAt(service, "name") ?? "";
      const port = numberAt(service, "port") ?? Number.NaN;
      return { name: host, host, ...(port > 0 && { port }), position: service.position };
    });
    const balancer = services.find((service) => findEntry(service, "healthCheck")) ?? first;
    const pool = servicePool({ subject, protocol, position, balancer, servers, transport });
    const fixes = { ...pool.fixes, PROXY001: { advice }, PROXY003: { advice } };
    const requests = readRequestSettings(
      { routers: [route], service: first },
      servers,
      findMiddleware,
    );
    // Without `tls`, Traefik refuses a rule that names a host.
    const needsTls = /HostSNI\w*\((?![`"]\*[`"]\))/.test(textAt(route, "match") ?? "");
    const isPlain =
      (tls !== undefined || !needsTls) &&
      services.length === 1 &&
      nodeAt(route, "middlewares") === undefined &&
      entriesAt(first).every(({ key }) => /^(?:name|namespace|port)$/.test(key));
    const object = toProxyObject(root, keepsTls === true && isPlain);
    const skipsVerification =
      transport === "plain" ||
      listObjects(/^ServersTransport$/).some(
        (item) =>
          getName(item) === textAt(first, "serversTransport") &&
          booleanAt(item, "spec", "insecureSkipVerify"),
      );
    return [
      {
        ...pool,
        ...requests,
        object,
        skipsVerification,
        choosesElsewhere: services.length === 1,
        fixes,
      },
    ];
  });
}

/** Looks up a Middleware by its name, which an Ingress prefixes with its namespace. */
export const findMiddlewareObject = (listObjects: ListObjects) => (name: string) => {
  const objects = listObjects(/^Middleware(?:TCP)?$/);
  const object =
    objects.find((item) => getName(item) === name) ??
    objects.find((item) => name.endsWith(`-${getName(item)}`));
  return nodeAt(object, "spec");
};
