export { checkCommand } from "./check-command.ts";
export type { CheckSettings } from "./check-settings.ts";
export { checkUrl } from "./check-url.ts";
export { checkFile } from "./project/check-paths.ts";
