import type { CheckRule } from "../rule.ts";

/** Restarting a standby at most once a day costs only its position in the queue and one TTL. */
const generousBudgetMinutes = 24 * 60;
const minutesPerYear = 525_600;

/** PROBE007: a standby can wait indefinitely, so it outlasts any startup budget. */
export const shortStartup: CheckRule = {
  id: "PROBE007",
  family: "probe",
  impact: { consequence: "no-recovery" },
  title: "a startup probe that gives up while a standby is still waiting",
  reason:
    "A startup probe may fail failureThreshold times, periodSeconds apart; then the container is killed. A standby may wait for its election forever, so a startup probe that waits for SERVER_ACTIVE kills it when the budget ends, however long it is.",
  advice: ({ commands }) =>
    `Let the startup probe check only whether lnd responds (${commands.responds}), and check the state in the readiness probe.`,
  example: {
    wrong:
      "startupProbe: lncli state | grep -q SERVER_ACTIVE, periodSeconds: 10, failureThreshold: 30",
    right:
      "startupProbe: timeout 4 lncli state >/dev/null, periodSeconds: 10, failureThreshold: 30",
  },
  explainsTiming: true,
  check: {
    *probe({ probe, standbys }) {
      if (standbys === "none") return;
      if (probe.role !== "startup" || probe.verdict("WAITING_TO_START") !== "no") return;
      if (probe.parsed.probe.action.kind !== "exec" && probe.verdict("SERVER_ACTIVE") === "no")
        return;
      const { failureThreshold, periodMs, initialDelayMs } = probe.parsed.probe.timings;
      const minutes = (initialDelayMs + failureThreshold * periodMs) / 60_000;
      if (minutes > minutesPerYear) return;
      yield {
        message: `it fails on a standby, which is therefore killed after ${formatMinutes(minutes)}, although it is healthy`,
        impact: minutes >= generousBudgetMinutes ? { consequence: "delay" } : undefined,
        position: probe.parsed.fields.get("failureThreshold") ?? probe.position,
      };
    },
  },
};

function formatMinutes(minutes: number): string {
  return minutes < 2 ? `${Math.round(minutes * 60)} s` : `${Math.round(minutes)} minutes`;
}
