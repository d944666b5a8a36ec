/** Deprecated aliases from earlier releases. */

export type {
  /** @deprecated Use `DeriveKey`. */
  DeriveKey as StretchSecret,
} from "@leaderlab/lnd-node";
export {
  /** @deprecated Use `createFakeEnvironment`. */
  createFakeEnvironment as createMadeUpEnvironment,
  /** @deprecated Use `noOverrides`. */
  noOverrides as plainKnobs,
  /** @deprecated Use `OverrideError`. */
  OverrideError as KnobError,
  /** @deprecated Use `OverrideSettings`. */
  type OverrideSettings as KnobSettings,
  /** @deprecated Use `parseOverrides`. */
  parseOverrides as parseKnobChanges,
  /** @deprecated Use `SimulationOverrides`. */
  SimulationOverrides as Knobs,
} from "@leaderlab/lnd-node";
export type {
  /** @deprecated Use `CallableNode`. */
  CallableNode as LabNode,
} from "./embedded/lab-network.ts";
