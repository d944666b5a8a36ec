import type { FileKind } from "../model/file-kind.ts";
import { SourceError } from "../model/files/source-error.ts";
import { refuseLarge } from "../model/files/source-limit.ts";
import type { SourceText } from "../model/files/source-text.ts";
import { kindsByName, refusalOf } from "./kind-by-name.ts";
import { composeKind } from "./manifests/compose/read-compose.ts";
import { dockerfileKind } from "./manifests/dockerfile/read-dockerfile.ts";
import { keepalivedKind } from "./manifests/keepalived/read-keepalived.ts";
import { kubernetesKind } from "./manifests/kubernetes/read-manifest.ts";
import { valuesKind } from "./manifests/kubernetes/read-values.ts";
import { kustomizeKind } from "./manifests/kustomize/kustomize-kind.ts";
import { lndConfKind } from "./manifests/lnd-conf/lnd-conf-kind.ts";
import { systemdKind } from "./manifests/systemd/read-unit.ts";
import { workflowKind } from "./manifests/workflows/read-workflow.ts";
import { allProxyFormats, proxyKinds } from "./proxies/proxy-formats.ts";
import { scriptKind, startsShell } from "./scripts/script-kind.ts";

/**
 * The kinds of files that can be checked. Contents are matched in this order, so kinds that match almost anything come
 * after specific ones; `script` is last.
 */
export const fileKinds: readonly FileKind[] = [
  kubernetesKind,
  composeKind,
  ...proxyKinds,
  kustomizeKind,
  workflowKind,
  valuesKind,
  keepalivedKind,
  systemdKind,
  lndConfKind,
  dockerfileKind,
  scriptKind,
];

/** Whether a kind is written in YAML, which may be UTF-16 and contain other files. */
export const readsYaml = ({ name }: FileKind) =>
  /^(kubernetes|compose|kustomization|helm-values)$/.test(name) ||
  allProxyFormats.some((one) => one.name === name && one.extensions?.includes("yaml") === true);
const names = fileKinds.map((kind) => kind.name).join(", ");
const namedKind = (name: string | undefined) => fileKinds.find((kind) => kind.name === name);

/**
 * The named kind, or else the kind found from the file's `#!` line, then its name, then its content. Throws a
 * SourceError when none matches.
 */
export function fileKindOf(source: SourceText, name?: string): FileKind {
  refuseLarge(source);
  if (name !== undefined) {
    const named = namedKind(name);
    if (named === undefined)
      throw new SourceError(`unknown kind "${name}"; the kinds are ${names}`);
    return named;
  }
  if (startsShell(source.text)) return scriptKind;
  const byName = kindsByName(source.file);
  const refusal = refusalOf(source);
  const isPage = byName === undefined && refusal !== undefined;
  const asked = fileKinds.filter(
    (kind) => byName?.among.includes(kind.name) ?? !(isPage && kind === scriptKind),
  );
  const found = asked.find((kind) => kind.recognises(source)) ?? namedKind(byName?.otherwise);
  if (found !== undefined) return found;
  const what = refusal === undefined ? "" : ` (it looks like ${refusal})`;
  throw new SourceError(
    `${source.file} looks like none of the kinds that can be checked${what}; name one with --kind: ${names}`,
  );
}
