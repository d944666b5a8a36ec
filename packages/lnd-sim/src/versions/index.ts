export { isOlder, parseLndRelease, versionChoices, versionVariable } from "./lnd-release.ts";
export { readUsage, usageVariable } from "./usage-files.ts";
