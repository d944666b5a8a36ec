import {
  nodeAt,
  type ServiceReference,
  textAt,
  toPlainValue,
  type YamlNode,
} from "@leaderlab/check-model";
import { textsAt } from "./read-pods.ts";

/** Matches the kinds that do not route clients to a Service, and workloads, which are read elsewhere. */
const passiveKind =
  /(?:Monitor|Scrape|ScrapeConfig|Probe|(?<!API)Rule|Policy|Certificate|Secret|ConfigMap|Role|RoleBinding|Set|Deployment|Job|Pod|Transport|Definition)$/;
const routeKind = /Ingress|Route|HTTPProxy|Virtual|TransportServer|Mapping|^Service$/;
/** Matches the path of a backend field, in which a bare name counts as a reference to a Service. */
const backendField =
  /(?:(?:backend|service|destination|upstream|\.to)(?:Ref)?s?(?:\.?name|\.host)?|externalName)$/i;
/** Matches addresses such as `lnd`, `prod/lnd:8080` and `https://lnd.prod.svc:8080/v1`. */
const serviceAddress =
  /^(?:\w+:\/\/|(?<prefix>[\w-]+)\/)?(?<name>[a-z][\w-]*)(?:\.(?<namespace>[\w-]+)(?:\.svc[\w.]*)?)?(?::(?<port>\w+))?(?:[:/]\S*)?$/;

/** Lists the possible references to Services in an object of any kind. */
export function readReferences(root: YamlNode): readonly ServiceReference[] {
  const kind = textAt(root, "kind") ?? "";
  const subject = `${kind} ${textAt(root, "metadata", "name")}`;
  const visit = (
    node: YamlNode | undefined,
    path: string,
    parent?: YamlNode,
  ): readonly ServiceReference[] => {
    if (node === undefined || /selector$|labels$/i.test(path)) return [];
    if (node.kind === "list") return node.items.flatMap((item) => visit(item, path));
    if (node.kind === "map")
      return node.entries.flatMap(({ key, value }) => visit(value, `${path}.${key}`, node));
    const { prefix, name, namespace, port } = serviceAddress.exec(node.text)?.groups ?? {};
    // A path such as `.10009` is a key of ingress-nginx's ConfigMap of TCP routes.
    const isBackend = backendField.test(path) || /^\.\d+$/.test(path);
    const isAddress = /\.svc\b|:\d{2,5}(?![\w.])/.test(node.text);
    const isService = (textAt(parent, "kind") ?? "Service") === "Service";
    if (name === undefined || !isService || !(isBackend || isAddress)) return [];
    const field = nodeAt(parent, "port") ?? nodeAt(parent, "servicePort");
    return [
      {
        subject,
        name,
        namespace:
          prefix ??
          namespace ??
          textAt(parent, "namespace") ??
          textAt(root, "metadata", "namespace"),
        port: port ?? textAt(field) ?? textAt(field, "number") ?? textAt(field, "name"),
        isRoute: isBackend && (isPortMap || routeKind.test(kind)) && !hasHealthCheck,
        position: node.position,
      },
    ];
  };
  // ingress-nginx takes its TCP routes from a ConfigMap whose keys are ports.
  const isPortMap = kind === "ConfigMap" && [...textsAt(root, "data").keys()].every(Number);
  if (!isPortMap && passiveKind.test(kind)) return [];
  const hasHealthCheck = /health-?check/i.test(JSON.stringify(toPlainValue(root)));
  return visit(nodeAt(root, isPortMap ? "data" : "spec"), "");
}
