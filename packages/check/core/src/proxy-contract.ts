/**
 * Runs a proxy in front of clusters that fail over.
 *
 * @example
 * const verdicts = await checkProxy({ clock, random, proxy: { kind: "leader-proxy" }, subject: "proxy" });
 *
 * @module
 */

export { checkProxy, type NamedProxy } from "./check/check-proxy.ts";
export type { ProxyEngineName } from "./formats/proxies/proxy-formats.ts";
export type { LabScenarioName } from "./harness/proxies/lab-scenarios.ts";
