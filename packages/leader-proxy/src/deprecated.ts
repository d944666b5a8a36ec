/** Aliases for names used in earlier releases. */
export type {
  /** @deprecated Use `ActivationWindow`. */
  ActivationWindow as Turn,
  /** @deprecated Use `BackendStatus`. */
  BackendStatus as Standing,
  /** @deprecated Use `ElectionView`. */
  ElectionView as ElectionSight,
  /** @deprecated Use `LeaderChoice`. */
  LeaderChoice as Choice,
} from "./tracker/choose-leader.ts";
export type {
  /** @deprecated Use `LeaderChange`. */
  LeaderChange as LeaderTurn,
} from "./tracker/leader-tracker.ts";
