import { formatRoundedSeconds } from "@leaderlab/clock";
import { isIdleTimeoutTooShort } from "../../model/deployment/proxied-pool.ts";
import type { CheckRule } from "../rule.ts";

/** PROXY004: lnd's streams can be silent for days. */
export const idleTimeout: CheckRule = {
  id: "PROXY004",
  family: "proxy",
  impact: {
    consequence: "no-recovery",
    uncertainty: { condition: "a client does not subscribe again when its stream is cut" },
  },
  title: "an idle timeout cuts SubscribeState",
  reason:
    "SubscribeState only sends a message when the state changes, and a leader can keep its state for days; SubscribeInvoices can be just as quiet. A proxy with an idle timeout cuts both. lnd's pings (once a minute) prevent that only if the proxy forwards TCP.",
  advice: "Allow streams to be idle for at least an hour, or better a day.",
  example: {
    wrong: "timeout server 50s",
    right: "timeout tunnel 24h",
  },
  explainsRequirements: ["idle-streams"],
  check: {
    *pool({ pool }) {
      const tooShort = pool.idleLimits.filter(isIdleTimeoutTooShort);
      for (const { name, ms, position, passesPings } of tooShort) {
        if (position === undefined) continue;
        const reason = passesPings
          ? ", and lnd pings only once a minute"
          : ": a leader keeps its state for days";
        yield {
          message: `${name} cuts SubscribeState after ${formatRoundedSeconds(ms, 1)} without a message${reason}`,
          position,
        };
      }
    },
  },
};
