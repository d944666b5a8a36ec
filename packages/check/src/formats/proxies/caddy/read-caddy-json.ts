import type { SourceText } from "../../../model/files/source-text.ts";
import { readYaml } from "../../../model/files/yaml-document.ts";
import { itemsAt, nodeAt, textAt, type YamlNode } from "../../../model/files/yaml-node.ts";
import type { Word } from "../text/config-text.ts";
import type { CaddySegment, CaddySite } from "./caddy-site.ts";

/** Whether this is Caddy's JSON, into which it converts Caddyfiles. */
export function isCaddyJson(text: string): boolean {
  return /^\s*\{\s*"/.test(text);
}

/** The sites of Caddy's JSON, with the `reverse_proxy` of each as a Caddyfile has it. Throws a SourceError. */
export function sitesInJson(source: SourceText): readonly CaddySite[] {
  return readYaml(source).flatMap(({ root }) => sitesIn(root, []));
}

/** Handlers can be in routes of other handlers, which have the same host. */
function sitesIn(node: YamlNode, addresses: readonly Word[]): readonly CaddySite[] {
  if (node.kind === "scalar") return [];
  if (node.kind === "list") return node.items.flatMap((item) => sitesIn(item, addresses));
  const hosts = itemsAt(node, "match").flatMap((match) => itemsAt(match, "host"));
  const known = hosts.length === 0 ? addresses : hosts.flatMap((host) => wordOf(host) ?? []);
  if (textAt(node, "handler") !== "reverse_proxy") {
    return node.entries.flatMap(({ value }) => sitesIn(value, known));
  }
  const [from = 0] = rangeOf(node);
  return [{ addresses: known, segments: [proxyIn(node)], from, bodyFrom: from }];
}

/** Most directives have the names of their fields. */
function proxyIn(handler: YamlNode): CaddySegment {
  const dials = itemsAt(handler, "upstreams").flatMap((one) => wordOf(nodeAt(one, "dial")) ?? []);
  const transport = nodeAt(handler, "transport");
  const tls = nodeAt(transport, "tls");
  const connection = [
    ...segmentsIn(transport, (field) => field),
    ...segmentsIn(tls, (field) => `tls_${field.replace(/^(root_ca\w*|ca)$/, "trust_pool")}`),
  ];
  const block = [
    ...segmentsIn(handler, (field) => field).filter(({ name }) => name.text !== "transport"),
    ...segmentsIn(nodeAt(handler, "health_checks", "passive"), (field) => field),
    ...segmentsIn(
      nodeAt(handler, "health_checks", "active"),
      (field) => `health_${field.replace("expect_", "")}`,
    ),
    ...(transport === undefined ? [] : [segment("transport", transport, [], connection)]),
  ];
  return segment("reverse_proxy", nodeAt(handler, "handler") ?? handler, dials, block);
}

/** What is false is as good as not there. */
function segmentsIn(
  node: YamlNode | undefined,
  nameOf: (field: string) => string,
): readonly CaddySegment[] {
  const entries = node?.kind === "map" ? node.entries : [];
  return entries
    .filter(({ value }) => textAt(value) !== "false")
    .map(({ key, value }) => {
      const block = value.kind === "map" ? segmentsIn(value, (field) => field) : undefined;
      return segment(nameOf(key), value, [wordOf(value) ?? []].flat(), block);
    });
}

function segment(
  text: string,
  node: YamlNode,
  args: readonly Word[],
  block: readonly CaddySegment[] | undefined,
): CaddySegment {
  const [from = 0, to = from] = rangeOf(node);
  const name = { text, from, to };
  return { name, args, words: [name, ...args], block, from, to, parent: undefined, indent: "" };
}

/** A time can be a number of nanoseconds. */
function wordOf(node: YamlNode | undefined): Word | undefined {
  if (node?.kind !== "scalar") return undefined;
  const isNanoseconds = typeof node.value === "number" && node.value >= 1_000_000;
  const [from, to] = node.range;
  return { text: isNanoseconds ? `${node.text}ns` : node.text, from, to };
}

/** From the first value in it to the last. */
function rangeOf(node: YamlNode): readonly number[] {
  if (node.kind === "scalar") return node.range;
  const values = node.kind === "list" ? node.items : node.entries.map(({ value }) => value);
  const all = values.flatMap(rangeOf);
  return all.length === 0 ? [] : [Math.min(...all), Math.max(...all)];
}
