/**
 * Runs a proxy in front of clusters that fail over.
 *
 * @example
 * const verdicts = await checkProxy({ clock, random, proxy: { kind: "leader-proxy" }, subject: "proxy" });
 *
 * @module
 */

export {
  checkProxy,
  type NamedProxy,
  type ProxyUnderTest,
} from "./check/check-proxy.ts";
export { type ProxyEngineName, proxyEngines } from "./formats/proxies/proxy-formats.ts";
export { type LabScenarioName, labScenarioNames } from "./harness/proxies/lab-scenarios.ts";
export type { ProxyEndpoint, ProxyEndpoints } from "./harness/proxies/proxy-endpoints.ts";
export type { NodeAddresses, ProxyEngine } from "./harness/proxies/proxy-engine.ts";
export { ProxyError } from "./harness/proxies/proxy-error.ts";
export { rewriteForLab } from "./harness/proxies/rewrite-for-lab.ts";
