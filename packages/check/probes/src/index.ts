export { ProbeError, type RunLncli, type RunSettings } from "./common/run-settings.ts";
export { timeScenarios } from "./over-time/time-scenarios.ts";
export { probePrograms } from "./real-shell/tools.ts";
export { measureSlowdown } from "./run/machine-speed.ts";
export { reachesNode } from "./run/reaches-node.ts";
export { truthTable } from "./run/truth-table.ts";
