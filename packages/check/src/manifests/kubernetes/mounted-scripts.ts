import { SourcePositions } from "../../files/source-positions.ts";
import type { SourceText } from "../../files/source-text.ts";
import { yamlRoots } from "../../files/yaml-document.ts";
import { itemsAt, nodeAt, textAt, type YamlNode } from "../../files/yaml-node.ts";
import type { FindScript } from "../../scripts/script-file.ts";
import { scriptOfScalar } from "../../scripts/script-text.ts";

/** Finds the scripts that a container mounts from a ConfigMap of the same file. */
export function mountedScripts(
  source: SourceText,
  podSpec: YamlNode | undefined,
  container: YamlNode,
): FindScript {
  return (path) => {
    const mount = itemsAt(container, "volumeMounts").find((one) => {
      const place = textAt(one, "mountPath") ?? "";
      return path === place || path.startsWith(place.replace(/\/*$/, "/"));
    });
    const volume = itemsAt(podSpec, "volumes").find(
      (one) => textAt(one, "name") === textAt(mount, "name"),
    );
    const file =
      textAt(mount, "subPath") ??
      path.slice(textAt(mount, "mountPath")?.length ?? 0).replace(/^\//, "");
    const item = itemsAt(volume, "configMap", "items").find((one) => textAt(one, "path") === file);
    const map = yamlRoots(source).find(
      (root) =>
        textAt(root, "kind") === "ConfigMap" &&
        textAt(root, "metadata", "name") === textAt(volume, "configMap", "name"),
    );
    const script = nodeAt(map, "data", textAt(item, "key") ?? file);
    if (mount === undefined || volume === undefined || script?.kind !== "scalar") return undefined;
    return scriptOfScalar(source, new SourcePositions(source), script);
  };
}
