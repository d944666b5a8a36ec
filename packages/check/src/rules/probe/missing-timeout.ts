import { buildTimeout } from "../../facts/probes/command-timeout.ts";
import { lndClients } from "../../harness/scripts/programs/lnd-clients.ts";
import type { CheckRule } from "../rule.ts";

const advise = (program: string, limitMs?: number) =>
  `Put \`${buildTimeout(limitMs)}\` in front of ${program}.`;

/** PROBE017: when a probe times out, its child processes are not killed. */
export const missingTimeout: CheckRule = {
  id: "PROBE017",
  family: "probe",
  impact: { consequence: "delay" },
  title: "a command without its own timeout",
  reason:
    "When a probe times out, the container runtime kills the shell but not its child processes. If lnd hangs, for example on a stalled disk, every probe leaves another lncli behind until the pod runs out of memory.",
  advice: advise("the command"),
  example: {
    wrong: "lncli state | grep -q SERVER_ACTIVE",
    right: "timeout 4 lncli state | grep -q SERVER_ACTIVE",
  },
  isReportedOnce: true,
  check: {
    *probe({ probe }) {
      if (probe.role === "waiter" || !probe.parsed.isContainer) return;
      const hangingCommand = probe.commands.find(
        ({ name, args, range, innerRange }) =>
          mayHang(name, args) &&
          !hasTimeoutWrapper(probe.parsed.script?.text.text.slice(range[0], innerRange[0]) ?? ""),
      );
      if (hangingCommand?.text === undefined) return;
      yield {
        message: `${hangingCommand.name} keeps running if it hangs: only its shell is killed, and the next probe starts another one`,
        advice: advise(hangingCommand.name, probe.limitMs),
        position: probe.positionOf(hangingCommand),
      };
    },
  },
};

function mayHang(name: string, args: readonly (string | undefined)[]): boolean {
  const hangs = lndClients.get(name)?.hangs;
  return hangs !== undefined && !args.some((arg) => arg === undefined || hangs.unless?.test(arg));
}

function hasTimeoutWrapper(before: string): boolean {
  return /\btimeout\b/.test(before);
}
