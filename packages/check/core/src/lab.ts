/**
 * `leaderlab/contract/lab`: simulated nodes on real ports, each held in a chosen state.
 *
 * @example
 * await using lab = await startHeldLab({ clock, random });
 * const { ports } = await lab.hold("LOCKED");
 *
 * @module
 */

export {
  type HeldLab,
  type HeldLabOptions,
  type HeldNodeOptions,
  type HoldOptions,
  startHeldLab,
} from "./harness/lab/held-lab.ts";
export type { HeldNode, HeldNodeSlot, HeldPorts } from "./harness/lab/held-node.ts";
