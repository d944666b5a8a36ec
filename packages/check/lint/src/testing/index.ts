export { kubernetesNode } from "./advice/deployments.ts";
export { ready } from "./advice/probe-cases.ts";
export { guardedManifest, handoverManifest, watchdogScript } from "./guarded-clusters.ts";
export { judgeFacts } from "./judge-facts.ts";
export { execProbe, manifest } from "./manifest.ts";
export { listReportedRules } from "./reported-rules.ts";
export { createRuleLinter, curl } from "./rule-linter.ts";
export { applyTextEdits, soundCompose, soundManifest, type TextEdit } from "./sound-clusters.ts";
export { edited, onLine } from "./source-ranges.ts";
