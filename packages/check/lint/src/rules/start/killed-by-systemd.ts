import { formatDuration, type ServiceUnit } from "@leaderlab/check-model";
import type { ExitReason } from "@leaderlab/check-orchestrators";
import type { CheckRule } from "../rule.ts";

/** START004: a standby can wait for longer than any start timeout. */
export const killedBySystemd: CheckRule = {
  id: "START004",
  family: "start",
  impact: { consequence: "no-recovery" },
  title: "systemd kills healthy nodes",
  reason:
    "With Type=notify a service counts as started once it reports readiness, which lnd does only after winning the election. A standby never reports it, so systemd kills it after TimeoutStartSec. The same happens to an ExecStartPost that waits for a leader. With Type=forking systemd waits for lnd to fork, which it never does; and lnd never sends the pings that WatchdogSec expects.",
  advice: "Use Type=simple, or TimeoutStartSec=infinity with Type=notify.",
  example: {
    wrong: "Type=notify\nTimeoutStartSec=1200",
    right: "Type=notify\nTimeoutStartSec=infinity",
  },
  check: {
    *unit({ unit, run: { terminations } }) {
      const [termination] = terminations;
      const affectsAll = terminations.some(
        ({ isStandby, reason }) => !isStandby || reason === "watchdog",
      );
      if (termination === undefined || (!affectsAll && unit.election === "no")) return;
      const isCertain = affectsAll || unit.election === "yes";
      const uncertainty = {
        unread: "check the unit together with its lnd.conf, which may have no election",
      };
      const delay = formatDuration(Math.round(termination.afterMs / 1000) * 1000);
      const setting = findResponsibleSetting(termination.reason, unit);
      yield {
        message: `systemd kills ${affectsAll ? "every node" : "each standby"} ${delay} after its start: ${reasons[termination.reason](unit)}`,
        impact: isCertain ? undefined : { consequence: "no-recovery", uncertainty },
        position: unit.positions.get(setting) ?? unit.positions.get("ExecStart"),
        advice: adviceBySetting[setting],
      };
    },
  },
};

/** Replaces the rule's default advice, which is about `Type`, for the other settings. */
const adviceBySetting: { readonly [setting: string]: string } = {
  WatchdogSec: "Remove WatchdogSec.",
  ExecStartPost: "Remove the ExecStartPost that needs a leader, and let clients wait for one.",
};

function findResponsibleSetting(
  reason: ExitReason,
  { supervision: { startedWhen } }: ServiceUnit,
): string {
  if (reason === "watchdog") return "WatchdogSec";
  return reason === "start timeout" && startedWhen !== "running" ? "Type" : "ExecStartPost";
}

const reasons: { readonly [Reason in ExitReason]: (unit: ServiceUnit) => string } = {
  "start timeout": ({ supervision: { startedWhen } }) => {
    if (startedWhen === "exited") return "it waits for lnd to fork, which lnd does not do";
    if (startedWhen === "notified") return "lnd reports that it is ready only after its election";
    return "ExecStartPost waits for a leader";
  },
  "failed command": () => "ExecStartPost fails there",
  watchdog: () => "lnd does not report to the watchdog",
  clean: () => "it has ended",
  "exit code": () => "it has failed",
};
