import type { FindScript } from "../../../harness/scripts/script-file.ts";
import { SourcePositions } from "../../../model/files/source-positions.ts";
import type { SourceText } from "../../../model/files/source-text.ts";
import { yamlRoots } from "../../../model/files/yaml-document.ts";
import { itemsAt, nodeAt, textAt, type YamlNode } from "../../../model/files/yaml-node.ts";
import { scriptFromScalar } from "../../../model/scripts/script-text.ts";

/** Returns a lookup for the scripts that a container mounts from a ConfigMap in the same file. */
export function mountedScripts(
  source: SourceText,
  podSpec: YamlNode | undefined,
  container: YamlNode,
): FindScript {
  return (path) => {
    const mount = itemsAt(container, "volumeMounts").find((entry) => {
      const mountPath = textAt(entry, "mountPath") ?? "";
      return path === mountPath || path.startsWith(mountPath.replace(/\/*$/, "/"));
    });
    const volume = itemsAt(podSpec, "volumes").find(
      (entry) => textAt(entry, "name") === textAt(mount, "name"),
    );
    const file =
      textAt(mount, "subPath") ??
      path.slice(textAt(mount, "mountPath")?.length ?? 0).replace(/^\//, "");
    const item = itemsAt(volume, "configMap", "items").find(
      (entry) => textAt(entry, "path") === file,
    );
    const map = yamlRoots(source).find(
      (root) =>
        textAt(root, "kind") === "ConfigMap" &&
        textAt(root, "metadata", "name") === textAt(volume, "configMap", "name"),
    );
    const script = nodeAt(map, "data", textAt(item, "key") ?? file);
    if (mount === undefined || volume === undefined || script?.kind !== "scalar") return undefined;
    return scriptFromScalar(source, new SourcePositions(source), script);
  };
}
