import type { Movement } from "../../books/movement.ts";
import type { Problem } from "../../model/problem.ts";

/** The steps that move money in one way, with a record of what they have moved. */
export interface Records {
  /** Asks the lab what has become of the recorded items. */
  refresh?(): Promise<void>;
  readonly movements: readonly Movement[];
  /** The part of the node's gain that belongs to none of the users. */
  readonly unowedSats?: number;
  /** What is wrong, whatever the balances are. */
  readonly problems?: readonly Problem[];
}
