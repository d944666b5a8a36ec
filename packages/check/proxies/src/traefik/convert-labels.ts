import {
  entriesAt,
  numberAt,
  parseBoolean,
  type SourceText,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";
import {
  labelSuffix,
  listSections,
  merge,
  type Section,
  sectionAt,
  toSection,
} from "./traefik-config.ts";
import { labelsToRoot, listLabels } from "./traefik-files.ts";

/** Returns the dynamic configuration that Traefik's Docker provider makes of the labels of these Compose services. */
export function convertLabels(
  services: YamlNode | undefined,
  others: readonly SourceText[],
): string {
  const isExposed = !others.some(({ text }) => /^[^#\n]*exposedbydefault\W+false/im.test(text));
  const servers = new Map<string, Section[]>();
  let config: unknown = {};
  for (const { key, value } of entriesAt(services)) {
    const [root] = labelsToRoot(listLabels(value));
    const { enable, http, tcp } = root ? toSection(root, labelSuffix) : {};
    if (!(parseBoolean(String(enable)) ?? isExposed)) continue;
    const host = /(?:^|\/)lnd(?:[:@]|$)/.test(textAt(value, "image") ?? "") ? `lnd-${key}` : key;
    const hosts = Array.from(
      { length: Math.min(numberAt(value, "deploy", "replicas") || 1, maxReplicas) },
      (_item, index) => `${host}-${index + 1}`,
    );
    for (const [protocol, part] of listSections({ http, tcp })) {
      // Docker's provider cannot define a transport.
      delete part["serverstransports"];
      const own = listSections(part, "services");
      for (const [, router] of listSections(part, "routers")) {
        if (own.length === 1) router["service"] ??= own[0]?.[0];
        if (protocol === "http") router["rule"] ??= `Host(\`${host.replaceAll("_", "-")}\`)`;
      }
      for (const [name, service] of own) {
        const balancer = sectionAt(service, "loadbalancer");
        const { port, scheme = "http", ...server } = sectionAt(balancer, "server");
        const added = hosts.map((item) =>
          protocol === "http"
            ? { url: `${scheme}://${item}:${port}`, ...server }
            : { address: `${item}:${port}`, ...server },
        );
        const all = servers.getOrInsert(`${protocol} ${name}`, []);
        all.push(...added);
        Object.assign(balancer, { server: undefined, servers: all });
      }
    }
    config = merge(config, { http, tcp }, () => {});
  }
  return JSON.stringify(config, undefined, 1);
}

const maxReplicas = 10;
