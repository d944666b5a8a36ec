export { clientFiles } from "./client-files.ts";
export {
  type HeldLab,
  type HeldLabOptions,
  type HeldNodeOptions,
  type HoldOptions,
  startHeldLab,
} from "./held-lab.ts";
export type { HeldNode, HeldNodeSlot, HeldPorts } from "./held-node.ts";
export {
  type NetworkOutcome,
  runNetworkProbe,
  runNetworkProbeInAllStates,
} from "./network-probe.ts";
export { toNodeFlags } from "./node-flags.ts";
export { createNodePool, getSharedNodePool } from "./node-pool.ts";
export { listenOn } from "./silent-port.ts";
export { readConfig } from "./simulated-host.ts";
export type {
  HttpReply,
  HttpRequest,
  LncliCallOptions,
  NodePool,
  ProgramResult,
  SimulatedNode,
} from "./simulated-node.ts";
