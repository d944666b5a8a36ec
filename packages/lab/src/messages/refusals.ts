import { CounterpartyError } from "@leaderlab/lnd-sim";
import { LabError } from "./lab-error.ts";
import type { LabMessage } from "./lab-message.ts";

/** Creates the error for a change that the lab's state does not allow. */
export const conflict = (message: LabMessage) => refuse("conflict", message);

/** Creates the error for an invalid argument. The message describes a valid one. */
export const invalid = (message: LabMessage) => refuse("invalid", message);

/** Creates the error for a name that the lab does not have. */
export const notFound = (message: LabMessage) => refuse("notFound", message);

/** The error's cause lets the HTTP API spell the options in a message as flags. */
function refuse(kind: CounterpartyError["kind"], message: LabMessage): CounterpartyError {
  if (typeof message === "string") return new CounterpartyError(kind, message);
  const cause = new LabError(message);
  return Object.assign(new CounterpartyError(kind, cause.message), { cause });
}
