/**
 * Runs a proxy in front of clusters that fail over.
 *
 * @example
 * const verdicts = await checkProxy({ clock, random, proxy: { kind: "leader-proxy" }, subject: "proxy" });
 *
 * @module
 */

export {
  type CheckProxiesOptions,
  checkProxies,
  checkProxy,
  type NamedProxy,
  type ProxyUnderTest,
} from "./check/check-proxy.ts";
export type { Entrance, Entrances, NodePlace } from "./deprecated.ts";
export { type ProxyEngineName, proxyEngines } from "./formats/proxies/proxy-formats.ts";
export { type LabScenarioName, labScenarioNames } from "./play/proxies/lab-scenarios.ts";
export type { ProxyEndpoint, ProxyEndpoints } from "./play/proxies/proxy-endpoints.ts";
export type { NodeAddresses } from "./play/proxies/proxy-lab.ts";
export { ProxyProblem } from "./play/proxies/proxy-problem.ts";
