export {
  type ClusterManifestOptions,
  clusterFlags,
  clusterManifest,
  configObject,
  toArgs,
  toShell,
} from "./cluster-manifest.ts";
export { resolveWithDefaults } from "./resolve-with-defaults.ts";
