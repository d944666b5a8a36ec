import type { CheckRule } from "../rule.ts";

/** START001: compose replaces variables before any shell sees them. */
export const unescapedVariable: CheckRule = {
  id: "START001",
  family: "start",
  impact: { consequence: "no-recovery" },
  title: "a variable that compose replaces with an empty string",
  reason:
    "Compose substitutes $NAME from its own environment. A variable that only exists inside the container is empty there.",
  advice: "Write $$NAME, which compose passes on as $NAME.",
  example: {
    wrong: 'test: "STATE=$(lncli state); echo $STATE | grep -q SERVER_ACTIVE"',
    right: 'test: "STATE=$(timeout 4 lncli state); echo $$STATE | grep -q SERVER_ACTIVE"',
  },
  // The command did not run as its author intended, so any state may be wrong.
  explainsState: () => true,
  check: {
    *probe({ probe }) {
      const unescaped = probe.parsed.unescapedVariables ?? [];
      const [first] = unescaped;
      if (first === undefined) return;
      const isWrong =
        probe.verdict("SERVER_ACTIVE") === "no" ||
        (probe.gatesOnLeader && probe.verdict("WAITING_TO_START") === "yes");
      if (!isWrong) return;
      yield {
        message: `compose replaces $${first.name} with an empty string before a shell runs this`,
        position: first.position,
        edits: unescaped.map(({ edit }) => edit),
      };
    },
  },
};
