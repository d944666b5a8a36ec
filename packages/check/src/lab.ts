export type { HeldPlace } from "./deprecated.ts";
export {
  type HeldLab,
  type HeldLabOptions,
  type HeldNodeOptions,
  type HoldOptions,
  startHeldLab,
} from "./play/lab/held-lab.ts";
export type { HeldNode, HeldNodeSlot, HeldPorts } from "./play/lab/held-node.ts";
