import type { CheckRule } from "../rule.ts";

/** START008: a leader resigns only if it gets the signal. */
export const swallowedSigterm: CheckRule = {
  id: "START008",
  family: "start",
  impact: { consequence: "delay" },
  title: "a shell that does not pass SIGTERM on to lnd",
  reason:
    "Only a container's main process gets SIGTERM. If that is a shell which runs lnd as its child, lnd is killed after the grace period without resigning, and the next node waits until the leader's session has expired.",
  advice:
    "Start lnd with exec, and not in a pipeline or in the background. Or forward the signal with a trap.",
  example: { wrong: "sh -c 'lnd | tee lnd.log'", right: "sh -c 'exec lnd'" },
  isFixedAsNote: true,
  check: {
    *node({ node }) {
      const position = node.effective?.shutdown.sigtermIgnoredAt;
      if (position === undefined) return;
      yield {
        message:
          "lnd runs as a child of the shell and never gets SIGTERM: it is killed without resigning, so every stop costs a session TTL",
        position,
      };
    },
  },
};
