import type { Deployment } from "../../../model/deployment/deployment.ts";
import type { FileKind } from "../../../model/file-kind.ts";
import type { SourceText } from "../../../model/files/source-text.ts";
import { yamlRoots } from "../../../model/files/yaml-document.ts";
import { findEntry, nodeAt, textAt, type YamlNode } from "../../../model/files/yaml-node.ts";
import { readValues } from "../kubernetes/read-values.ts";

/** Fields that only a kustomization has. */
const kustomizationFields =
  /^(resources|patches|patchesStrategicMerge|patchesJson6902|configMapGenerator|bases|components|helmCharts)$/;

/** Reports whether a document is a JSON Patch (RFC 6902). */
const isJsonPatch = (root: YamlNode) =>
  root.kind === "list" &&
  root.items.length > 0 &&
  root.items.every(
    (item) => findEntry(item, "op") !== undefined && findEntry(item, "path") !== undefined,
  );

/** The file kind for kustomizations with inline patches, and for JSON Patch files. */
export const kustomizeKind: FileKind = {
  name: "kustomization",
  recognises: (source) =>
    yamlRoots(source).some(isJsonPatch) ||
    (/(^|\/)kustomization\.ya?ml$/.test(source.file) &&
      yamlRoots(source).some(
        (root) =>
          root.kind === "map" && root.entries.some(({ key }) => kustomizationFields.test(key)),
      )),
  read: readPatch,
};

function readPatch(source: SourceText): Deployment {
  const changes = yamlRoots(source).flatMap((root) =>
    isJsonPatch(root) && root.kind === "list" ? root.items : [],
  );
  return readValues(source, changes.flatMap(operationToNodes));
}

/** Converts a patch operation on a container into the nested maps that its path describes. */
function operationToNodes(change: YamlNode): readonly YamlNode[] {
  const path = textAt(change, "path") ?? "";
  const value = nodeAt(change, "value");
  const names = /\/((?:initC|c)ontainers\/(?:\d+|-))(\/.*)?$/.exec(path);
  if (value === undefined || names === null) return [];
  const [, container = "", rest = ""] = names;
  const keys = [container, ...rest.split("/").slice(1)];
  return [
    keys.reduceRight<YamlNode>((inner, key) => {
      const { position } = inner;
      return { kind: "map", position, entries: [{ key, keyPosition: position, value: inner }] };
    }, value),
  ];
}
