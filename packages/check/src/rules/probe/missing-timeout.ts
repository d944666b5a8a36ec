import { findQueriedNode } from "../../facts/probes/advised-commands.ts";
import {
  buildTimeout,
  reapsOrphans,
  runsInNodeContainer,
} from "../../facts/probes/command-timeout.ts";
import { lndClients } from "../../harness/scripts/programs/lnd-clients.ts";
import type { CheckRule } from "../rule.ts";

const genericInitSetting =
  "`shareProcessNamespace: true` in the pod's spec, or `init: true` in the Compose service";

/** Builds the advice. Pass `setting` if the container needs an init process first (PROBE025). */
function advise(program: string, setting: string | undefined, limitMs?: number): string {
  const wrap = `\`${buildTimeout(limitMs)}\` in front of ${program}.`;
  return setting === undefined
    ? `Put ${wrap}`
    : `Set ${setting}, so that orphans are reaped. Then put ${wrap}`;
}

/** PROBE017: when a probe times out, its child processes are not killed. */
export const missingTimeout: CheckRule = {
  id: "PROBE017",
  family: "probe",
  impact: { consequence: "delay" },
  title: "a command without its own timeout",
  reason:
    "When a probe times out, the container runtime kills the shell but not its child processes. While lnd hangs, every probe leaves an lncli behind, which becomes a zombie when it ends if lnd is PID 1. BusyBox's `timeout` prevents that, but leaks on every run unless the container's PID 1 reaps orphans (PROBE025).",
  advice: advise("the command", genericInitSetting),
  example: {
    wrong: "lncli state | grep -q SERVER_ACTIVE",
    right: "# With shareProcessNamespace or init:\ntimeout 4 lncli state | grep -q SERVER_ACTIVE",
  },
  isReportedOnce: true,
  check: {
    *probe({ probe, container }, { facts }) {
      const node = findQueriedNode(container, facts.deployment);
      const isInContainer = probe.parsed.isContainer || runsInNodeContainer(node, probe);
      if (probe.role === "waiter" || !isInContainer) return;
      const hangingCommand = probe.commands.find(
        ({ name, args, range, innerRange }) =>
          mayHang(name, args) &&
          !/\btimeout\b/.test(probe.parsed.script?.text.text.slice(range[0], innerRange[0]) ?? ""),
      );
      if (hangingCommand?.text === undefined) return;
      const setting = reapsOrphans(node, probe)
        ? undefined
        : (node?.launch?.init?.setting ?? genericInitSetting);
      yield {
        message: `${hangingCommand.name} keeps running if it hangs: only its shell is killed, and the next probe starts another one`,
        advice: advise(hangingCommand.name, setting, probe.limitMs),
        position: probe.locate(hangingCommand),
      };
    },
  },
};

function mayHang(name: string, args: readonly (string | undefined)[]): boolean {
  const hangs = lndClients.get(name)?.hangs;
  return hangs !== undefined && !args.some((arg) => arg === undefined || hangs.unless?.test(arg));
}
