import { CounterpartyError } from "@leaderlab/lnd-cluster";

/** Creates the error for a change that the lab's current state does not allow. The API answers 409. */
export function conflict(message: string): CounterpartyError {
  return new CounterpartyError("conflict", message);
}
