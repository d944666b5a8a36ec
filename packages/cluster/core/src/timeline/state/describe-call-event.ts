import { formatSeconds } from "@leaderlab/clock";
import type { CallEvent } from "../call-events.ts";
import { describeRequest, describeResponse } from "./describe-message.ts";
import type { EventWords } from "./event-description.ts";

/** Describes an event of a call, without the node's name. */
export function describeCallEvent(event: CallEvent): EventWords {
  const { method } = event;
  const withFields = (words: string, fields: string) => (fields ? `${words}: ${fields}` : words);
  if (event.kind === "callSent")
    return { words: withFields(`a client calls ${method}`, describeRequest(event)), tone: "dim" };
  if (event.kind === "callMessage") {
    return event.direction === "request"
      ? { words: withFields(`${method} received`, describeRequest(event)), tone: "dim" }
      : { words: withFields(`${method} sent`, describeResponse(event)), tone: "plain" };
  }
  const after = event.tookMs < 100 ? "" : ` after ${formatSeconds(event.tookMs, 1)}`;
  if (event.code === "OK")
    return {
      words: withFields(`${method} succeeded${after}`, describeResponse(event)),
      tone: "good",
    };
  // A node cannot tell a client that cancels from a connection that closes.
  if (event.code === "CANCELLED" && event.message === undefined)
    return { words: `${method} was canceled or disconnected${after}`, tone: "plain" };
  return { words: `${method} failed${after}: ${event.message ?? event.code}`, tone: "bad" };
}
