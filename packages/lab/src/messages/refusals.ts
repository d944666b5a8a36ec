import { CounterpartyError } from "@leaderlab/lnd-sim";
import { LabError } from "./lab-error.ts";
import type { LabMessage } from "./lab-message.ts";

/**
 * Creates the error for a change that the lab's state does not allow. Its cause lets the HTTP API
 * spell the options in it as flags.
 */
export function conflict(message: LabMessage): CounterpartyError {
  const cause = new LabError(message);
  const error = new CounterpartyError("conflict", cause.message);
  return typeof message === "string" ? error : Object.assign(error, { cause });
}

/** Creates the error for an invalid argument. The message describes a valid one. */
export const invalid = (message: string) => new CounterpartyError("invalid", message);

/** Creates the error for a name that the lab does not have. */
export const notFound = (message: string) => new CounterpartyError("notFound", message);
