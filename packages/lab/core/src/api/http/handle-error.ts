import { NodeStateError, TimeError } from "@leaderlab/cluster-core";
import { FaultError } from "@leaderlab/cluster-faults";
import { OverrideError } from "@leaderlab/lnd-node";
import { CounterpartyError, PaymentError } from "@leaderlab/lnd-sim";
import { createCommandMasker } from "@leaderlab/secrets";
import { visibleLines } from "@leaderlab/text";
import type { ErrorRequestHandler } from "express";
import { canDescribe, isUnsupported } from "../../messages/lab-error.ts";
import { type Spelling, spellControl, spellFlag } from "../../messages/lab-message.ts";

/** Sends an error as JSON. Express recognizes error handlers by their four parameters. */
export const handleError: ErrorRequestHandler = (error, request, response, _next) => {
  if (response.headersSent) {
    response.destroy();
    return;
  }
  const spell = request.get("Leaderlab-Client") === "page" ? spellControl : spellFlag;
  response.status(toHttpStatus(error)).json({
    error: error instanceof Error ? maskBody(describeError(error, spell), request.body) : "failed",
    ...(error instanceof PaymentError && { reason: error.reason, code: error.code }),
    ...(isUnsupported(error) && { code: error.code }),
    ...(error instanceof CounterpartyError && { isInterrupted: error.isInterrupted }),
  });
};

function describeError(error: Error, spell: Spelling): string {
  return canDescribe(error) ? visibleLines(error.describe(spell)).join("\n") : error.message;
}

/** How much of a body is searched for secrets, in characters. Only an etcd dump can be longer. */
const maxSearchedLength = 16 * 1024;

/** Masks the secrets that a message repeats from the names and strings of a JSON body. */
function maskBody(message: string, body: unknown): string {
  if (typeof body !== "string") return message;
  const strings = body.slice(0, maxSearchedLength).match(/"(?:\\.|[^"\\])*"?/g) ?? [];
  return createCommandMasker(strings.map((text) => text.replace(/^"|"$/g, "")))(message);
}

const counterpartyStatuses = { invalid: 400, notFound: 404, conflict: 409 };

function toHttpStatus(error: unknown): number {
  if (error instanceof CounterpartyError) return counterpartyStatuses[error.kind];
  if (isUnsupported(error)) return 409;
  if (error instanceof TimeError || error instanceof NodeStateError) return 409;
  if (error instanceof OverrideError || error instanceof FaultError) return 400;
  if (error instanceof RangeError) return 400;
  // Body parser errors (too large, invalid JSON) carry their own status.
  const { status } = (error ?? {}) as { readonly status?: unknown };
  return typeof status === "number" && status >= 400 && status < 500 ? status : 500;
}
