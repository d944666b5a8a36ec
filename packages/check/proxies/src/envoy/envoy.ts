import { findEntry, readYaml, yamlRoots } from "@leaderlab/check-model";
import type { ProxyFormat } from "../common/proxy-format.ts";
import { envoyListeners } from "./envoy-listeners.ts";
import { envoyPools } from "./envoy-pools.ts";
import { generateEnvoy } from "./generate-envoy.ts";
import { toBootstrap } from "./read-envoy.ts";
import { envoyEngine } from "./run-envoy.ts";

/** The proxy format for Envoy's bootstrap files and xDS resource files, in YAML or JSON. */
export const envoy = {
  name: "envoy",
  title: "Envoy",
  defaultFileNames: ["envoy.yaml"],
  isAlwaysProxy: true,
  extensions: ["yaml", "json"],
  recognises: (source) =>
    /(static|dynamic)(_r|R)esources|envoy\.config\./.test(source.text) &&
    yamlRoots(source).some((node) => {
      const root = toBootstrap(node);
      return findEntry(root, "static_resources") ?? findEntry(root, "dynamic_resources");
    }),
  read(source) {
    const roots = readYaml(source).map(({ root }) => toBootstrap(root));
    return { pools: roots.flatMap(envoyPools), listeners: roots.flatMap(envoyListeners) };
  },
  adviseUsingAllAddresses: () => "Set `type: STRICT_DNS` on the cluster.",
  generate: generateEnvoy,
  findsLeader: true,
  matchesOneState: true,
  engine: envoyEngine,
} as const satisfies ProxyFormat;
