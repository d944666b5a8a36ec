export { type NetworkPlan, readNetworkPlan } from "./network-file.ts";
export { channelSchema, peerNameSchema } from "./network-schemas.ts";
export { maxScenarioBytes, readDocument, readYaml, ScenarioError } from "./read-document.ts";
