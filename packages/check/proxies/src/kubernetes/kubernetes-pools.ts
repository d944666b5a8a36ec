import { type ProxiedPool, type SourceText, textAt, yamlRoots } from "@leaderlab/check-model";
import { gatewayPools } from "./gateway-pools.ts";
import { ingressPools } from "./ingress-pools.ts";
import { ingressRoutePools } from "./ingress-routes.ts";

/** Returns the pools of a manifest's Ingresses and routes. They may refer to objects in `others`. */
export function readKubernetesPools(
  source: SourceText,
  others: readonly SourceText[] = [],
): readonly ProxiedPool[] {
  const byKind = new Map<string, ReturnType<typeof yamlRoots>>();
  const sources = [source, ...others.filter(({ file }) => file !== source.file)];
  const listObjects = (kind: RegExp) => {
    const objects =
      byKind.get(kind.source) ??
      sources
        .flatMap((item) => yamlRoots(item))
        .filter((root) => kind.test(textAt(root, "kind") ?? ""));
    byKind.set(kind.source, objects);
    return objects;
  };
  return yamlRoots(source).flatMap((root) =>
    [ingressPools, ingressRoutePools, gatewayPools].flatMap((read) => read(root, listObjects)),
  );
}
