import {
  type Deployment,
  type FileKind,
  findEntry,
  nodeAt,
  type SourceText,
  textAt,
  type YamlNode,
  yamlRoots,
} from "@leaderlab/check-model";
import { readValues } from "../kubernetes/read-values.ts";

const kustomizationFields =
  /^(resources|patches|patchesStrategicMerge|patchesJson6902|configMapGenerator|bases|components|helmCharts)$/;

/** Returns whether a document is a JSON Patch (RFC 6902). */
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
  const operations = yamlRoots(source).flatMap((root) =>
    isJsonPatch(root) && root.kind === "list" ? root.items : [],
  );
  return readValues(source, operations.flatMap(operationToNodes));
}

/** Converts a patch operation on a container into the nested maps that its path describes. */
function operationToNodes(operation: YamlNode): readonly YamlNode[] {
  const path = textAt(operation, "path") ?? "";
  const value = nodeAt(operation, "value");
  const match = /\/((?:initC|c)ontainers\/(?:\d+|-))(\/.*)?$/.exec(path);
  if (value === undefined || match === null) return [];
  const [, container = "", rest = ""] = match;
  const keys = [container, ...rest.split("/").slice(1)];
  return [
    keys.reduceRight<YamlNode>((inner, key) => {
      const { position } = inner;
      return { kind: "map", position, entries: [{ key, keyPosition: position, value: inner }] };
    }, value),
  ];
}
