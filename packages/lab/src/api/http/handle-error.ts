import { FaultError, NodeStateError, TimeError } from "@leaderlab/lnd-cluster";
import { CounterpartyError, OverrideError, PaymentError } from "@leaderlab/lnd-sim";
import { visibleLines } from "@leaderlab/options";
import type { ErrorRequestHandler } from "express";
import { canDescribe } from "../../messages/lab-error.ts";
import { spellFlag } from "../../messages/lab-message.ts";

/** Sends an error as JSON. Express recognizes error handlers by their four parameters. */
export const handleError: ErrorRequestHandler = (error, _request, response, _next) => {
  if (response.headersSent) {
    response.destroy();
    return;
  }
  response.status(toHttpStatus(error)).json({
    error: error instanceof Error ? describeError(error) : "failed",
    ...(error instanceof PaymentError && { reason: error.reason, code: error.code }),
  });
};

/** The commands print these messages, so options are spelled as flags. */
function describeError(error: Error): string {
  return canDescribe(error) ? visibleLines(error.describe(spellFlag)).join("\n") : error.message;
}

const counterpartyStatuses = { invalid: 400, notFound: 404, conflict: 409 };

function toHttpStatus(error: unknown): number {
  if (error instanceof CounterpartyError) return counterpartyStatuses[error.kind];
  if (error instanceof TimeError || error instanceof NodeStateError) return 409;
  if (error instanceof OverrideError || error instanceof FaultError) return 400;
  if (error instanceof RangeError) return 400;
  // Body parser errors (too large, invalid JSON) carry their own status.
  const { status } = (error ?? {}) as { readonly status?: unknown };
  return typeof status === "number" && status >= 400 && status < 500 ? status : 500;
}
