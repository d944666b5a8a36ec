import {
  entriesAt,
  findEntry,
  type IdleLimit,
  itemsAt,
  nodeAt,
  numberAt,
  type ProxiedPool,
  type ProxySetting,
  parseBoolean,
  textAt,
  type UnevaluatedDirective,
  type YamlNode,
} from "@leaderlab/check-model";
import { timeoutOrDefault } from "../common/time-span.ts";
import { repeatsWrites } from "./nginx-requests.ts";

const annotationPrefix = "nginx.ingress.kubernetes.io/";
const defaultMs = 60_000;

/**
 * Returns a pool for each backend of an nginx Ingress, with the idle timeout from its annotations.
 * The backend's Service, not nginx, selects the pod.
 */
export function ingressPools(root: YamlNode): readonly ProxiedPool[] {
  if (textAt(root, "kind") !== "Ingress" || !isNginx(root)) return [];
  const name = textAt(root, "metadata", "name") ?? "without a name";
  const backends = [
    nodeAt(root, "spec", "defaultBackend"),
    ...itemsAt(root, "spec", "rules").flatMap((rule) =>
      itemsAt(rule, "http", "paths").map((path) => nodeAt(path, "backend")),
    ),
  ];
  const annotation = (key: string) =>
    textAt(root, "metadata", "annotations", `${annotationPrefix}${key}`);
  const isPassthrough = parseBoolean(annotation("ssl-passthrough")) === true;
  const isTls = /^(HTTPS|GRPCS)$/i.test(annotation("backend-protocol") ?? "HTTP");
  return backends.flatMap((backend): readonly ProxiedPool[] => {
    const service = nodeAt(backend, "service");
    const host = textAt(service, "name");
    if (service === undefined || host === undefined) return [];
    const port = numberAt(service, "port", "number") ?? Number.NaN;
    const { position } = service;
    return [
      {
        unevaluated: findSnippets(root),
        subject: `Ingress ${name}, service ${host}`,
        position,
        servers: [{ name: host, host, ...(port > 0 && { port }), position }],
        check: { kind: "none", position },
        choosesElsewhere: true,
        ...(!isPassthrough && { transport: isTls ? "tls" : "plain" }),
        cutsSessions: true,
        idleLimits: isPassthrough ? [] : [readIdleLimit(root, service)],
        retry: isPassthrough ? undefined : findRetry(root),
        fixes: {
          PROXY004: {
            advice: `Set the annotation ${annotationPrefix}proxy-read-timeout: "86400".`,
          },
          PROXY007: {
            advice: `Set the annotation ${annotationPrefix}backend-protocol: HTTPS for REST, or GRPCS for gRPC.`,
          },
        },
      },
    ];
  });
}

/** Looks in the annotation for `proxy_next_upstream`, and in the snippets that can set it. */
function findRetry(root: YamlNode): ProxySetting | undefined {
  const entry = entriesAt(root, "metadata", "annotations").find(({ key, value }) => {
    const text = (textAt(value) ?? "").replace(/#.*/g, "");
    const values = key.endsWith("-snippet") ? /_next_upstream\s([^;]*)/.exec(text)?.[1] : text;
    const name = key.startsWith(annotationPrefix) ? key.slice(annotationPrefix.length) : "";
    return (
      /^proxy-next-upstream$|-snippet$/.test(name) && repeatsWrites(values?.split(/\s+/) ?? [])
    );
  });
  const fix = { advice: "Remove `non_idempotent`." };
  return entry && { name: "non_idempotent", position: entry.keyPosition, fix };
}

function readIdleLimit(root: YamlNode, backend: YamlNode): IdleLimit {
  const timeoutEntry = findEntry(
    nodeAt(root, "metadata", "annotations"),
    `${annotationPrefix}proxy-read-timeout`,
  );
  const value = timeoutEntry?.value.kind === "scalar" ? timeoutEntry.value.text : undefined;
  const position = timeoutEntry?.keyPosition ?? backend.position;
  return {
    ...timeoutOrDefault("proxy-read-timeout", value, defaultMs),
    position,
    passesPings: false,
  };
}

function isNginx(root: YamlNode): boolean {
  const annotations = nodeAt(root, "metadata", "annotations");
  const names = entriesAt(annotations).map(({ key }) => key);
  const className =
    textAt(root, "spec", "ingressClassName") ??
    textAt(annotations, "kubernetes.io/ingress.class") ??
    "";
  return className.includes("nginx") || names.some((name) => name.startsWith(annotationPrefix));
}

/** Lists the annotations that add a script, another target or an include to nginx's configuration. */
function findSnippets(root: YamlNode): readonly UnevaluatedDirective[] {
  return ["configuration-snippet", "server-snippet", "stream-snippet"].flatMap((name) => {
    const entry = findEntry(nodeAt(root, "metadata", "annotations"), `${annotationPrefix}${name}`);
    const canRoute = /_by_lua|\b(?:proxy_pass|grpc_pass|include)\s/.test(
      textAt(entry?.value) ?? "",
    );
    return entry !== undefined && canRoute ? [{ name, position: entry.keyPosition }] : [];
  });
}
