import type { Exchange } from "../exchange.ts";
import type { ChannelRef, Story } from "../story.ts";
import { alice, at, type Fields } from "../values.ts";

/** What earlier chapters of the payments story leave for later ones. */
export interface Shared {
  ab: ChannelRef;
  bc: ChannelRef;
  /** A second, smaller channel from bob to carol. */
  spare: ChannelRef;
}

/** Starts a payment from alice, whose stream reports only the result. */
export function startPayment(s: Story, fields: Fields): Exchange {
  const body = { timeout_seconds: 15, fee_limit_sat: 1000, no_inflight_updates: true, ...fields };
  return s.open(alice, "POST", "/v2/router/send", body);
}

/** Reduces an HTLC event stream to the kind and failure details of each event. */
export const htlcEvents = (lines: readonly unknown[]) =>
  lines
    .map((line) => {
      const kind = Object.keys(at(line, "result", {}) as Fields).find((key) =>
        key.endsWith("_event"),
      );
      const details = ["wire_failure", "failure_detail", "failure_string", "settled"].map((key) =>
        at(line, `result.${kind}.${key}`),
      );
      // Some failure strings end in a dump of a signed channel update.
      return [at(line, "result.event_type"), kind, ...details]
        .join(" ")
        .replace(/\(.*/s, "")
        .trim();
    })
    .sort();
