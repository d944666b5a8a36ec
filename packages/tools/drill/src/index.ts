export { createEndpoint } from "./endpoints/create-endpoint.ts";
export type { Deployment, DrillReport, Finding } from "./model.ts";
export { runDrill } from "./run-drill.ts";
