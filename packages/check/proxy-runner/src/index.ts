export {
  type CheckProxyOptions,
  checkProxy,
  type NamedProxy,
  type ProxyUnderTest,
} from "./check-proxy.ts";
export { findObstacle } from "./find-obstacle.ts";
export { findLabFailure } from "./lab-health.ts";
export {
  type LabScenarioName,
  labScenarioNames,
  labScenarios,
  trafficScenarioNames,
  validateScenarios,
} from "./lab-scenarios.ts";
export { isInstalled } from "./program.ts";
export type { ProxyEndpoint, ProxyEndpoints } from "./proxy-endpoints.ts";
export { ProxyError, RejectedConfigError } from "./proxy-error.ts";
export { writeText } from "./proxy-lab.ts";
export { rewriteForLab } from "./rewrite-for-lab.ts";
export {
  listAssumptions,
  placeholderTargets,
  type RunAssumptions,
} from "./run-assumptions.ts";
export { writeValidatedCopy } from "./start-proxy.ts";
