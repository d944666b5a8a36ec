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
  type UnknownSetting,
  type YamlNode,
} from "@leaderlab/check-model";
import { timeoutOrDefault } from "../common/time-span.ts";
import { repeatsWrites } from "../nginx/nginx-requests.ts";
import { anchorTo } from "../traefik/traefik-files.ts";
import { listUnknownSettings } from "../traefik/traefik-known.ts";
import { readRequestSettings } from "../traefik/traefik-requests.ts";
import {
  annotationPrefixes,
  type Controller,
  listUnknownAnnotations,
} from "./ingress-annotations.ts";
import { findInObjects } from "./ingress-routes.ts";
import { getName, type ListObjects, toServicePool } from "./objects.ts";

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
  // Another controller has timeouts and retries of its own, even without annotations.
  const classSetting: UnknownSetting = {
    name: name === undefined ? "an Ingress without a class" : `the class ${name}`,
    position: (className ?? findEntry(root, "spec"))?.keyPosition ?? root.position,
  };
  const unknownClass = controllers.length > 0 ? [] : [classSetting];
  const backends = [
    nodeAt(root, "spec", "defaultBackend"),
    ...itemsAt(root, "spec", "rules").flatMap((rule) =>
      itemsAt(rule, "http", "paths").map((path) => nodeAt(path, "backend")),
    ),
  ];
  return backends.flatMap((backend): readonly ProxiedPool[] => {
    const service = nodeAt(backend, "service");
    if (service === undefined || textAt(service, "name") === undefined) return [];
    const pool = toServicePool(root, service, numberAt(service, "port", "number"));
    const { unknownSettings = [], ...settings } = controllers.includes("traefik")
      ? readTraefikSettings(root, pool, listObjects)
      : readNginxSettings(root, service, controllers);
    const unknown = [...unknownClass, ...listUnknownAnnotations(root, controllers)];
    return [{ ...pool, ...settings, unknownSettings: [...unknown, ...unknownSettings] }];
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
  const entries = ["middlewares", "entrypoints"].flatMap((key) => {
    const entry = findAnnotation(root, `${annotationPrefixes.traefik}router.${key}`);
    return entry === undefined ? [] : { ...entry, key };
  });
  const routers = [
    { kind: "map", entries, position: entries[0]?.keyPosition ?? position } as const,
  ];
  const lookups = findInObjects(listObjects);
  const unknown = listUnknownSettings({ routers, services: [], ...lookups });
  return {
    ...readRequestSettings({ routers }, servers, lookups.findMiddleware),
    unknownSettings: unknown.map(anchorTo(position)),
  };
}

function readNginxSettings(
  root: YamlNode,
  service: YamlNode,
  controllers: readonly Controller[],
): Partial<ProxiedPool> {
  const find = (name: string) =>
    controllers.map((item) => findAnnotation(root, annotationPrefixes[item] + name)).find(Boolean);
  const getText = (name: string) => textAt(find(name)?.value);
  if (controllers.length === 0 || parseBoolean(getText("ssl-passthrough")) === true) return {};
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
