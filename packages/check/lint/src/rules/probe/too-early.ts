import { listEarlyStates, listPatterns, startingStates } from "@leaderlab/check-facts";
import { adviseReady } from "../advice.ts";
import type { CheckRule } from "../rule.ts";
import { shouldPass } from "./wrong-states.ts";

/** PROBE012: accepts states in which a leader does not serve yet. */
export const tooEarly: CheckRule = {
  id: "PROBE012",
  family: "probe",
  impact: { consequence: "delay" },
  title: "RPC_ACTIVE is treated like SERVER_ACTIVE",
  reason:
    "A leader goes from NON_EXISTING or LOCKED through UNLOCKED and RPC_ACTIVE to SERVER_ACTIVE. Only then do calls about channels and payments work; a leader whose wallet is never unlocked stays LOCKED forever. No other node could serve those clients, so in a file this is only a note. It is an error with --command, --url, --contract or --role. If the probe should pass in any state of a leader, check it with --contract leader.",
  advice: "Accept only SERVER_ACTIVE.",
  example: {
    wrong: "until lncli state | grep -qE 'RPC_ACTIVE|SERVER_ACTIVE'; do sleep 1; done",
    right: "until lncli state | grep -q SERVER_ACTIVE; do sleep 1; done",
  },
  explainsState: (row) => !shouldPass(row) && startingStates.includes(row.state),
  isFixedAsNote: true,
  check: {
    *probe(input) {
      const { probe, standbys } = input;
      const states = listEarlyStates(probe);
      const isRequired = probe.settings.isContractRequired === true;
      if (standbys === "ready" || states.length === 0) return;
      const query = probe.findStateQuery();
      yield {
        message: `${probe.role === "waiter" ? "it continues" : "it passes"} in ${states.join(", ")}, before lnd serves`,
        states,
        impact: isRequired && probe.role !== "waiter" ? { consequence: "breach" } : undefined,
        advice: query === undefined ? adviseReady(input) : undefined,
        position: probe.locate(query, query?.pipeline),
      };
    },
    *pool({ pool, passingStates = [] }, { facts }) {
      if (facts.settings.contract === "leader" || passingStates.includes("WAITING_TO_START"))
        return;
      const states = passingStates.filter((state) => state !== "SERVER_ACTIVE");
      if (states.length === 0) return;
      const matcher = listPatterns(pool).join(", ") || "the status";
      yield {
        message: `${matcher} also matches in ${states.join(", ")}, before lnd serves`,
        impact: facts.settings.isContractRequired ? { consequence: "breach" } : undefined,
        position: pool.check.position,
      };
    },
  },
};
