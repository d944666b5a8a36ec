export { toVersionFlags } from "./find-config-errors.ts";
export { findProbedNode, resolveDeployment } from "./resolve-deployment.ts";
export { resolveNode } from "./resolve-node.ts";
export { findLndImage, mayStartLnd, scriptStartsLnd, startsLnd } from "./starts-lnd.ts";
