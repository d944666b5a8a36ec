import { formatList, type HeldState } from "@leaderlab/check-model";
import { lndStates } from "@leaderlab/lnd-timing";
import { pickCommand } from "../advice.ts";
import type { CheckRule } from "../rule.ts";
import { shouldPass } from "./wrong-states.ts";

const responsiveStates: readonly HeldState[] = [...lndStates, "migrating", "syncing"];

/** PROBE021: a script continues although lnd has not answered. */
export const passesWithoutLnd: CheckRule = {
  id: "PROBE021",
  family: "probe",
  impact: { consequence: "standby-traffic" },
  title: "a check that passes when lnd does not answer",
  reason:
    "A check that only excludes a state also passes when there is no output at all, because lnd has ended or has not started yet. A loop that waits while the state is WAITING_TO_START continues as soon as lnd does not answer. So does a check that relies on `jq -e` with jq 1.6, as in Debian 12, which exits with 0 on empty input. That is a warning, because jq 1.7 fails there.",
  advice: (probe) =>
    `Check for the state that you want instead of excluding another one: ${pickCommand(probe)}.`,
  example: {
    wrong: "while lncli state | grep -q WAITING_TO_START; do sleep 1; done",
    right: "until lncli state | grep -q SERVER_ACTIVE; do sleep 1; done",
  },
  explainsHang: true,
  explainsState: (row) => !shouldPass(row) && !responsiveStates.includes(row.state),
  check: {
    *probe(input) {
      const { probe, commands } = input;
      // A wait in the background delays nothing, so the script continues whether or not lnd answers.
      if (probe.wait?.isDetached) {
        yield {
          message: "it runs in the background, so the script uses lnd without waiting for it",
          advice: "Remove the &, or call wait before the first use of lnd.",
          position: probe.position,
        };
        return;
      }
      const dependsOnJqVersion = probe.isGate && probe.oldJqStates.length > 0;
      if (dependsOnJqVersion && probe.verdict("SERVER_ACTIVE") === "yes") {
        const acceptsStandbys = probe.verdict("WAITING_TO_START") === "yes";
        yield {
          message: `jq 1.6 (Debian 12's) exits with 0 on empty input despite -e, so with it this also passes in ${formatList(probe.oldJqStates)}`,
          states: probe.oldJqStates,
          advice: `Use jq 1.7 or later, or do without it: ${acceptsStandbys ? pickCommand(input) : commands.ready}.`,
          impact: {
            consequence: "standby-traffic",
            uncertainty: { condition: "it runs with jq 1.6" },
          },
          position: probe.locate(probe.commands.findLast(({ name }) => name === "jq")),
        };
      }
      if (!probe.gatesOnLeader || probe.verdict("nothing-listening") !== "yes") return;
      // A probe that passes on a standby is reported by a more important rule.
      if (probe.verdict("WAITING_TO_START") === "yes" || probe.findStateQuery() === undefined)
        return;
      const command = probe.findStateQuery();
      yield {
        message: `it ${probe.role === "waiter" ? "continues" : "passes"} when lnd does not answer`,
        position: probe.locate(command, command?.pipeline),
      };
    },
  },
};
