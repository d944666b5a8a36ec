/**
 * Checks of files, folders, commands and URLs, and the same as contracts for a test runner.
 *
 * @example
 * const probe = { command: "timeout 4 lncli state | grep -q SERVER_ACTIVE" };
 * const { cases } = probeContract({ lncli, timeoutMs: 5000 });
 * for (const { name, run } of cases) test(name, (t) => run(probe, t));
 *
 * @module
 */

export { type Contract, type ContractCase, ContractError } from "./contracts/contract.ts";
export {
  type ManifestContractOptions,
  type ManifestSubject,
  manifestContract,
} from "./contracts/manifest-contract.ts";
export {
  type ProbeContractOptions,
  type ProbeSubject,
  probeContract,
} from "./contracts/probe-contract.ts";
export {
  type ProxyContractOptions,
  type ProxySubject,
  proxyContract,
} from "./contracts/proxy-contract.ts";
export { checkCommand, commandFile } from "./pipeline/check-command.ts";
export { checkUrl } from "./pipeline/check-url.ts";
export { findChartPart } from "./pipeline/project/chart-files.ts";
export {
  type CheckPathsOptions,
  checkFile,
  checkLoaded,
  checkPaths,
} from "./pipeline/project/check-paths.ts";
export { expandPath } from "./pipeline/project/expand-path.ts";
export { describeEmptyInput, loadPaths } from "./pipeline/project/load-paths.ts";
export type { HelmOptions } from "./pipeline/project/render-job.ts";
export { createSiblingLister, createSiblingReader } from "./pipeline/project/sibling-reader.ts";
export { readNodeApis } from "./pipeline/rest-api.ts";
export { isRoleUnused } from "./pipeline/role-notice.ts";
