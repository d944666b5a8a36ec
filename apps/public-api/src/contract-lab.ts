/**
 * Simulated nodes on real ports, each held in a chosen state.
 *
 * @example
 * await using lab = await startHeldLab({ clock, random });
 * const { ports } = await lab.hold("LOCKED");
 *
 * @module
 */

export { startHeldLab } from "@leaderlab/check-held-nodes";

// The types of their arguments and results.

export type {
  HeldLab,
  HeldLabOptions,
  HeldNode,
  HeldNodeOptions,
  HeldNodeSlot,
  HeldPorts,
  HoldOptions,
} from "@leaderlab/check-held-nodes";
