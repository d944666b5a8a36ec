import { type ProbeRule, readinessCheck } from "./probe-rule.ts";

/** PROBE021: a probe that only excludes one state also passes when lnd does not respond. */
export const passesWithoutLnd: ProbeRule<"PROBE021"> = {
  id: "PROBE021",
  family: "probe",
  severity: "error",
  title: "a check that passes when lnd does not answer",
  reason:
    "A check that only excludes a state also passes when there is no output at all, because lnd has ended or has not started yet. A loop that waits while the state is WAITING_TO_START continues as soon as lnd does not answer.",
  advice: `Check for the state that you want instead of excluding another one: ${readinessCheck}.`,
  example: {
    wrong: "while lncli state | grep -q WAITING_TO_START; do sleep 1; done",
    right: "until lncli state | grep -q SERVER_ACTIVE; do sleep 1; done",
  },
  *check(probe) {
    if (probe.wait?.isDetached) {
      yield {
        message: "it runs in the background, so the script uses lnd without waiting for it",
        advice: "Remove the &, or call wait before the first use of lnd.",
        position: probe.position,
      };
      return;
    }
    if (!probe.gatesOnLeader || probe.verdict("nothing-listening") !== "yes") return;
    // A probe that passes on a standby is reported by a more important rule.
    if (probe.verdict("WAITING_TO_START") === "yes" || probe.stateCommand() === undefined) return;
    const command = probe.stateCommand();
    yield {
      message: `it ${probe.role === "waiter" ? "continues" : "passes"} when lnd does not answer`,
      position: probe.positionOf(command, command?.pipeline),
    };
  },
};
