export { checkCommand, commandFile } from "./check-command.ts";
export type { CheckSettings, RunningProxySettings } from "./check-settings.ts";
export { checkUrl } from "./check-url.ts";
export { type CheckPathsOptions, checkFile, checkPaths } from "./project/check-paths.ts";
export type { HelmOptions } from "./project/render-job.ts";
export { isRoleUnused } from "./role-notice.ts";
