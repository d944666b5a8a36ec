import {
  assertSizeLimit,
  type FileKind,
  SourceError,
  type SourceText,
} from "@leaderlab/check-model";
import { allProxyFormats, proxyKinds } from "@leaderlab/check-proxies";
import { explainUnsupportedFile, kindsByName } from "./common/kind-by-name.ts";
import { composeKind } from "./compose/read-compose.ts";
import { dockerfileKind } from "./dockerfile/read-dockerfile.ts";
import { keepalivedKind } from "./keepalived/read-keepalived.ts";
import { kubernetesKind } from "./kubernetes/read-manifest.ts";
import { valuesKind } from "./kubernetes/read-values.ts";
import { kustomizeKind } from "./kustomize/kustomize-kind.ts";
import { lndConfKind } from "./lnd-conf/lnd-conf-kind.ts";
import { hasShellShebang, scriptKind } from "./scripts/script-kind.ts";
import { systemdKind } from "./systemd/read-unit.ts";
import { workflowKind } from "./workflows/read-workflow.ts";

/**
 * The supported file formats. Content detection tries them in this order, so specific formats come
 * before permissive ones.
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

/** Returns whether a format is YAML, which may be UTF-16 and may embed other files. */
export const readsYaml = ({ name }: FileKind) =>
  /^(kubernetes|compose|kustomization|helm-values)$/.test(name) ||
  allProxyFormats.some((item) => item.name === name && item.extensions?.includes("yaml") === true);
const kindNames = fileKinds.map((kind) => kind.name).join(", ");
const findKind = (name: string | undefined) => fileKinds.find((kind) => kind.name === name);

/** The error for a file in an unknown format. Callers put the file's name before it. */
export const unknownKindMessage = "looks like none of the kinds that can be checked";

/**
 * Returns the format with this name, or else detects it from the file's shebang, name and content,
 * in that order. Throws a SourceError if none matches.
 */
export function detectFileKind(source: SourceText, name?: string): FileKind {
  assertSizeLimit(source);
  if (name !== undefined) {
    const namedKind = findKind(name);
    if (namedKind === undefined)
      throw new SourceError(`unknown kind "${name}"; the kinds are ${kindNames}`);
    return namedKind;
  }
  if (hasShellShebang(source.text)) return scriptKind;
  const byName = kindsByName(source.file);
  const unsupportedReason = explainUnsupportedFile(source);
  const isDocument = byName === undefined && unsupportedReason !== undefined;
  const candidates = fileKinds.filter(
    (kind) => byName?.among.includes(kind.name) ?? !(isDocument && kind === scriptKind),
  );
  const found = candidates.find((kind) => kind.recognises(source)) ?? findKind(byName?.otherwise);
  if (found !== undefined) return found;
  const hint = unsupportedReason === undefined ? "" : ` (it looks like ${unsupportedReason})`;
  throw new SourceError(
    `${source.file} ${unknownKindMessage}${hint}; name one with --kind: ${kindNames}`,
  );
}
