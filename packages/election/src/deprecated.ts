/** Aliases for names that earlier releases exported. */
export type {
  /** @deprecated Use `ObservedLeader`. */
  ObservedLeader as LeaderNews,
} from "./observe-leader.ts";
