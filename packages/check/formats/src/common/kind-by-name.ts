import { baseName, hasLine, type SourceText } from "@leaderlab/check-model";
import { allProxyFormats } from "@leaderlab/check-proxies";

/** The file kinds that a file name allows, and the fallback if the content matches none of them. */
export interface NamedKinds {
  readonly among: readonly string[];
  readonly otherwise?: string;
}

const byName: readonly (readonly [RegExp, NamedKinds])[] = [
  [/(^|\/)(docker|container)file[^/]*$|\.(docker|container)file$/i, exactKind("dockerfile")],
  ...allProxyFormats.flatMap(({ name, fileNames }) =>
    fileNames === undefined ? [] : [[fileNames, exactKind(name)] as const],
  ),
  [/\.(sh|bash|dash|ash)$/, exactKind("script")],
  [/compose[^/]*\.ya?ml$/, { among: yamlKinds(), otherwise: "compose" }],
  [/\.(ya?ml|json)$/i, { among: yamlKinds() }],
  [/\.toml$/, { among: proxiesUsing("toml") }],
  [/\.service(\.d\/.*\.conf)?$/, exactKind("systemd")],
  [/(^|\/)keepalived[^/]*\.conf$/, exactKind("keepalived")],
  [
    // Matches `lnd.conf`, `lnd-1.conf` and `sample-lnd.conf`, which may also be nginx site files.
    /(^|\/)([\w.-]*[-_.])?lnd([-_.]?\w+)?\.conf$/,
    { among: allProxyFormats.map(({ name }) => name), otherwise: "lnd.conf" },
  ],
];

function exactKind(name: string): NamedKinds {
  return { among: [], otherwise: name };
}

function yamlKinds(): readonly string[] {
  const proxies = [...proxiesUsing("yaml"), ...proxiesUsing("json")];
  return ["kubernetes", "compose", ...proxies, "kustomization", "workflow", "helm-values"];
}

function proxiesUsing(extension: "yaml" | "json" | "toml"): readonly string[] {
  const found = allProxyFormats.filter(({ extensions = [] }) => extensions.includes(extension));
  return found.map(({ name }) => name);
}

/** Returns the kinds that a file's name suggests, or undefined if the name is not recognised. */
export function kindsByName(file: string): NamedKinds | undefined {
  return byName.find(([pattern]) => pattern.test(file))?.[1];
}

/** Explains why a file cannot be checked and what to do instead, if the cause is known. */
export function explainUnsupportedFile({ file, text }: SourceText): string | undefined {
  const program = /^#!\s*(?:\S*\/env\s+(?:-\S+\s+)*)?(\S+)/.exec(text)?.[1];
  if (program !== undefined) {
    return `a script for ${baseName(program)}; only shell scripts can be checked`;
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
