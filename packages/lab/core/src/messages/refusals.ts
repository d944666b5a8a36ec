import { CounterpartyError } from "@leaderlab/lnd-sim";
import { formatInput } from "@leaderlab/text";
import type { LabErrorCode } from "./lab-error.ts";
import { formatMessage, type LabMessage, type Spelling, spellOption } from "./lab-message.ts";

/** Creates the error for a change that the lab's state does not allow. */
export const conflict = refusal("conflict");

/** Creates the error for an invalid argument. The message describes a valid one. */
export const invalid = refusal("invalid");

/** Creates the error for a name that the lab does not have. */
export const notFound = refusal("notFound");

/** Creates the error for a node's name that is none of `names`. */
export const unknownNode = (name: string, names: readonly string[]) =>
  notFound(
    `there is no node ${formatInput(name)}, ${names.length > 0 ? `only ${names.join(", ")}` : "nor any other"}`,
  );

/** Creates the error for a node that a call needs and cannot have. */
export const unavailable = refusal("conflict", "LAB_UNAVAILABLE");

/** Creates the error for a call to a lab that was stopped. */
export const stopped = refusal("conflict", "LAB_STOPPED");

function refusal(kind: CounterpartyError["kind"], code?: LabErrorCode) {
  return (message: LabMessage, cause?: unknown): CounterpartyError => {
    const text = formatMessage(message, spellOption);
    const error = new CounterpartyError(kind, text, { code, cause });
    if (typeof message === "string") return error;
    // It lets the HTTP API spell the options in the message as flags.
    return Object.defineProperty(error, "describe", { value: (spell: Spelling) => message(spell) });
  };
}
