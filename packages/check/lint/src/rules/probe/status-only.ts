import { evaluatedStates, isLndQuery, type ProbeResults } from "@leaderlab/check-facts";
import type { CheckRule } from "../rule.ts";
import { blameIgnoredStatus } from "./ignored-status.ts";
import { passesOnOpenPort } from "./wrong-states.ts";

/** PROBE002: /v1/state returns 200 in every state, and `lncli state` exits with 0. */
export const statusOnly: CheckRule = {
  id: "PROBE002",
  family: "probe",
  impact: { consequence: "standby-traffic" },
  title: "only the HTTP status of /v1/state is checked",
  reason:
    "GET /v1/state returns HTTP 200 in all six states, and lncli state exits with 0 in all of them. Only the body shows the state. A check of the status alone sends traffic to every standby.",
  advice: ({ commands }) => `Check the body, with a command such as ${commands.ready}.`,
  example: {
    wrong: "httpGet: {scheme: HTTPS, port: 8080, path: /v1/state}",
    right: 'exec: {command: ["/bin/sh", "-c", "timeout 4 lncli state | grep -q SERVER_ACTIVE"]}',
  },
  explainsState: passesOnOpenPort,
  check: {
    *probe(input) {
      const { probe, standbys } = input;
      if (standbys !== "waiting") return;
      if (!probe.gatesOnLeader || !passesInAllStates(probe) || probe.continuesAfterRetries) return;
      const { action } = probe.parsed.probe;
      if (action.kind === "http") {
        if (!/^\/v1\/state(\?|$)/.test(action.path)) return;
        yield {
          message:
            "GET /v1/state returns 200 in every state, also on a standby; only the body shows the state",
          position: probe.parsed.fields.get("httpGet.path") ?? probe.position,
        };
        return;
      }
      const stateQuery = probe.commands.find((command) => isLndQuery(command, "state"));
      if (stateQuery === undefined) return;
      yield blameIgnoredStatus(input, {
        message: `it passes whichever state ${stateQuery.name} reports, also on a standby`,
        position: probe.locate(stateQuery),
      });
    },
  },
};

/** Whether a probe passes in every state in which lnd responds. */
export function passesInAllStates(probe: ProbeResults): boolean {
  return evaluatedStates.every(
    (state) => state === "nothing-listening" || probe.verdict(state) === "yes",
  );
}
