/**
 * Fails a running lnd cluster over once per node, and judges what its clients see.
 * @module
 */
export { createEndpoint } from "./endpoints/create-endpoint.ts";
export type { Deployment, DrillOptions, DrillReport, Failover, Finding } from "./model.ts";
export { runDrill } from "./run-drill.ts";
