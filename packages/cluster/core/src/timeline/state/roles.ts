export { type ClusterState, nextState } from "./cluster-state.ts";
export { listFailingNodes } from "./last-request.ts";
export { leadingMember } from "./member-state.ts";
export { describeRole, type NodeAppearance } from "./node-role.ts";
export { measureService } from "./service-meter.ts";
