import { hasLine } from "../model/files/has-line.ts";
import type { SourceText } from "../model/files/source-text.ts";
import { allProxyFormats } from "./proxies/proxy-formats.ts";

/** The kinds that a file's name allows, and the one to use when the content matches none of them. */
export interface NamedKinds {
  readonly among: readonly string[];
  readonly otherwise?: string;
}

const byName: readonly (readonly [RegExp, NamedKinds])[] = [
  [/(^|\/)(docker|container)file[^/]*$|\.(docker|container)file$/i, only("dockerfile")],
  ...allProxyFormats.flatMap(({ name, fileNames }) =>
    fileNames === undefined ? [] : [[fileNames, only(name)] as const],
  ),
  [/\.(sh|bash|dash|ash)$/, only("script")],
  [/compose[^/]*\.ya?ml$/, { among: yamlKinds(), otherwise: "compose" }],
  [/\.(ya?ml|json)$/i, { among: yamlKinds() }],
  [/\.toml$/, { among: proxiesIn("toml") }],
  [/\.service(\.d\/.*\.conf)?$/, only("systemd")],
  [/(^|\/)keepalived[^/]*\.conf$/, only("keepalived")],
  [
    // `lnd.conf`, `lnd-1.conf`, `sample-lnd.conf`; a site's file for nginx can have such a name.
    /(^|\/)([\w.-]*[-_.])?lnd([-_.]?\w+)?\.conf$/,
    { among: allProxyFormats.map(({ name }) => name), otherwise: "lnd.conf" },
  ],
];

function only(name: string): NamedKinds {
  return { among: [], otherwise: name };
}

function yamlKinds(): readonly string[] {
  return [
    "kubernetes",
    "compose",
    ...proxiesIn("yaml"),
    ...proxiesIn("json"),
    "kustomization",
    "workflow",
    "helm-values",
  ];
}

function proxiesIn(extension: "yaml" | "json" | "toml"): readonly string[] {
  const found = allProxyFormats.filter(({ extensions = [] }) => extensions.includes(extension));
  return found.map(({ name }) => name);
}

/** The kinds that match a file's name; undefined for a name of no known kind. */
export function kindsByName(file: string): NamedKinds | undefined {
  return byName.find(([pattern]) => pattern.test(file))?.[1];
}

/** Why a file is of no kind that can be checked, and what to do; undefined when the cause is unknown. */
export function refusalOf({ file, text }: SourceText): string | undefined {
  const program = /^#!\s*(?:\S*\/env\s+(?:-\S+\s+)*)?(\S+)/.exec(text)?.[1];
  if (program !== undefined) {
    return `a script for ${program.slice(program.lastIndexOf("/") + 1)}; only shell scripts can be checked`;
  }
  if (/\.(md|markdown|mdx|rst|adoc|txt|html?)$/i.test(file) || /^(```|~~~)/m.test(text)) {
    return "a text document; pass a command from it with --command";
  }
  if (/\.(timer|socket|path)$/.test(file) || hasLine(text, /^\[(Timer|Socket|Path)\]$/)) {
    return "a systemd unit that starts another one; check that service";
  }
  if (/\{\{/.test(text)) {
    return "a template; render a Helm chart first (helm template) and check the output";
  }
  if (/\.ya?ml$/i.test(file)) {
    return (
      "YAML without apiVersion and kind, services, or a proxy's fields; " +
      "if it belongs to a Helm chart, render it (helm template) and check the output"
    );
  }
  return undefined;
}
