import {
  entriesAt,
  findEntry,
  itemsAt,
  nodeAt,
  numberAt,
  type ProxiedPool,
  type ProxySetting,
  parseBoolean,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";
import { timeoutOrDefault } from "../common/time-span.ts";
import { repeatsWrites } from "../nginx/nginx-requests.ts";
import { readRequestSettings } from "../traefik/traefik-requests.ts";
import { findMiddlewareObject } from "./ingress-routes.ts";
import { getName, type ListObjects, toProxyObject, toServicePool } from "./objects.ts";

/** The controllers whose annotations are read, with the prefix of those. `f5` is F5's NGINX Ingress Controller. */
const annotationPrefixes = {
  "ingress-nginx": "nginx.ingress.kubernetes.io/",
  f5: "nginx.org/",
  traefik: "traefik.ingress.kubernetes.io/",
} as const;

type Controller = keyof typeof annotationPrefixes;

const { "ingress-nginx": communityPrefix, f5: f5Prefix } = annotationPrefixes;
const defaultMs = 60_000;

const findAnnotation = (root: YamlNode, key: string) =>
  findEntry(nodeAt(root, "metadata", "annotations"), key);

/** Returns a pool for each backend of an Ingress. The backend's Service, not the proxy, selects the pod. */
export function ingressPools(root: YamlNode, listObjects: ListObjects): readonly ProxiedPool[] {
  if (textAt(root, "kind") !== "Ingress") return [];
  const className =
    findEntry(nodeAt(root, "spec"), "ingressClassName") ??
    findAnnotation(root, "kubernetes.io/ingress.class");
  const name = textAt(className?.value);
  const controllers = listControllers(root, name ?? findDefaultClass(listObjects), listObjects);
  const passthrough = findAnnotation(root, `${communityPrefix}ssl-passthrough`);
  const isPassthrough =
    controllers.includes("ingress-nginx") && parseBoolean(textAt(passthrough?.value)) === true;
  const object = toProxyObject(root, isPassthrough);
  const backends = [
    nodeAt(root, "spec", "defaultBackend"),
    ...itemsAt(root, "spec", "rules").flatMap((rule) =>
      itemsAt(rule, "http", "paths").map((path) => nodeAt(path, "backend")),
    ),
  ];
  return backends.flatMap((backend): readonly ProxiedPool[] => {
    const service = nodeAt(backend, "service");
    if (service === undefined || textAt(service, "name") === undefined) return [];
    const pool = { ...toServicePool(root, service, numberAt(service, "port", "number")), object };
    if (isPassthrough || controllers.length === 0) return [pool];
    const settings = controllers.includes("traefik")
      ? readTraefikSettings(root, pool, listObjects)
      : readNginxSettings(root, service, controllers);
    return [{ ...pool, ...settings }];
  });
}

/** Returns the name of the IngressClass that serves an Ingress without a class, or "" if no file has it. */
function findDefaultClass(listObjects: ListObjects): string {
  const key = "ingressclass.kubernetes.io/is-default-class";
  const found = listObjects(/^IngressClass$/).find((item) =>
    parseBoolean(textAt(findAnnotation(item, key)?.value)),
  );
  return found === undefined ? "" : getName(found);
}

/**
 * Returns the controllers that may serve an Ingress, or none if it is for an unknown one. The class
 * `nginx` is the default of both ingress-nginx and F5's, so the annotations decide between those.
 */
function listControllers(
  root: YamlNode,
  className: string,
  listObjects: ListObjects,
): readonly Controller[] {
  const ingressClass = listObjects(/^IngressClass$/).find((item) => getName(item) === className);
  const declared = textAt(ingressClass, "spec", "controller");
  if (declared?.startsWith(f5Prefix)) return ["f5"];
  if (declared?.endsWith("/ingress-nginx")) return ["ingress-nginx"];
  if ((declared ?? className).includes("traefik")) return ["traefik"];
  const otherClasses = /haproxy|alb|gce|kong|contour|istio|cilium|azure|apisix|tailscale/;
  if (!className.includes("nginx") && (declared || otherClasses.test(className))) return [];
  const keys = entriesAt(root, "metadata", "annotations").map(({ key }) => key);
  const isAnnotated = (name: Controller) =>
    keys.some((key) => key.startsWith(annotationPrefixes[name]));
  const nginxes = ["ingress-nginx", "f5"] as const;
  if (nginxes.some(isAnnotated)) return nginxes.filter(isAnnotated);
  if (className.includes("nginx")) return nginxes;
  return isAnnotated("traefik") ? ["traefik"] : [];
}

function readTraefikSettings(
  root: YamlNode,
  { servers, position }: ProxiedPool,
  listObjects: ListObjects,
): Partial<ProxiedPool> {
  const entry = findAnnotation(root, `${annotationPrefixes.traefik}router.middlewares`);
  const entries = entry === undefined ? [] : [{ ...entry, key: "middlewares" }];
  const routers = [{ kind: "map", entries, position } as const];
  return readRequestSettings({ routers }, servers, findMiddlewareObject(listObjects));
}

function readNginxSettings(
  root: YamlNode,
  service: YamlNode,
  controllers: readonly Controller[],
): Partial<ProxiedPool> {
  const find = (name: string) =>
    controllers.map((item) => findAnnotation(root, annotationPrefixes[item] + name)).find(Boolean);
  const getText = (name: string) => textAt(find(name)?.value);
  const host = textAt(service, "name") ?? "";
  const isTls =
    /^(HTTPS|GRPCS)$/i.test(getText("backend-protocol") ?? "") ||
    (getText("ssl-services") ?? "").split(",").some((name) => name.trim() === host);
  const advise = (community: string, f5: string) => {
    const [first, second] = controllers.map((name) =>
      name === "f5" ? f5Prefix + f5 : communityPrefix + community,
    );
    return {
      advice: `Set the annotation ${first}.${second ? ` For F5's controller, set ${second}.` : ""}`,
    };
  };
  const timeout = "proxy-read-timeout";
  const position = find(timeout)?.keyPosition ?? service.position;
  const buffering = find("proxy-buffering");
  const fix = { advice: "Turn that annotation off." };
  return {
    ...(buffering &&
      /^(?:on|true)$/i.test(textAt(buffering.value) ?? "") && {
        responseBuffer: { name: buffering.key, position: buffering.keyPosition, fix },
      }),
    transport: isTls ? "tls" : "plain",
    skipsVerification: !isTls || getText("proxy-ssl-verify") !== "on",
    idleLimits: [
      { ...timeoutOrDefault(timeout, getText(timeout), defaultMs), position, passesPings: false },
    ],
    retry: findRetry(root),
    fixes: {
      PROXY004: advise(`${timeout}: "86400"`, `${timeout}: 24h`),
      PROXY007: advise(
        "backend-protocol: HTTPS for REST, or GRPCS for gRPC",
        `ssl-services: ${host}`,
      ),
    },
  };
}

/** Looks in the annotation for `proxy_next_upstream`, and in the snippets that can set it. */
function findRetry(root: YamlNode): ProxySetting | undefined {
  const entry = entriesAt(root, "metadata", "annotations").find(({ key, value }) => {
    const text = (textAt(value) ?? "").replace(/#.*/g, "");
    const values = /-snippets?$/.test(key) ? /_next_upstream\s([^;]*)/.exec(text)?.[1] : text;
    return (
      [communityPrefix, f5Prefix].some((prefix) => key.startsWith(prefix)) &&
      /\/proxy-next-upstream$|-snippets?$/.test(key) &&
      repeatsWrites(values?.split(/\s+/) ?? [])
    );
  });
  const fix = { advice: "Remove `non_idempotent`." };
  return entry && { name: "non_idempotent", position: entry.keyPosition, fix };
}
