export { parseEtcdEndpoints } from "./etcd-endpoint.ts";
export { defaultTtlSeconds, labDefaults, usualPorts } from "./lab-defaults.ts";
export {
  defaultWebPort,
  type LabOptions,
  labLimits,
  loopback,
  type ProxyPorts,
  toOptionName,
} from "./lab-options.ts";
export { type LabSettings, resolveSettings } from "./lab-settings.ts";
export { findRealFolder } from "./real-options.ts";
