import type { Movement } from "../../books/movement.ts";
import type { Problem } from "../../model/problem.ts";

/** The steps that move money in one way, with a record of what they have moved. */
export interface Records {
  /** Refreshes the state of the recorded invoices and transactions from the lab. */
  refresh?(): Promise<void>;
  readonly movements: readonly Movement[];
  /** The part of the node's gain that belongs to none of the users. */
  readonly unowedSats?: number;
  /** Problems that do not depend on the balances. */
  readonly problems?: readonly Problem[];
}
