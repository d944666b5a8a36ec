import {
  type CalledCommand,
  listPatterns,
  type ProbeResults,
  rangeInWord,
} from "@leaderlab/check-facts";
import { parseGrep } from "@leaderlab/check-shell";
import { stateUrl } from "../advice.ts";
import type { CheckRule, RuleMatch } from "../rule.ts";
import { shouldPass } from "./wrong-states.ts";

/** PROBE001: JSON's keys are case-sensitive, and lnd's is `state`. */
export const keyCase: CheckRule = {
  id: "PROBE001",
  family: "probe",
  impact: { consequence: "no-recovery" },
  title: "the state's JSON key is capitalised",
  reason:
    'lnd returns {"state":"SERVER_ACTIVE"}, and JSON keys are case-sensitive: jq returns null for .State, and grep finds no "State".',
  advice: "Write the key in lower case: .state.",
  example: {
    wrong: `curl -s -k ${stateUrl} | jq -r .State | grep -qx SERVER_ACTIVE`,
    right: `curl --max-time 4 -s -k ${stateUrl} | jq -r .state | grep -qx SERVER_ACTIVE`,
  },
  explainsState: shouldPass,
  check: {
    *probe({ probe }) {
      // The key may be another program's, as in `docker inspect`, or have a fallback.
      const isUnexplained =
        probe.verdict("SERVER_ACTIVE") === "unknown" && probe.callsUnknownProgram;
      const works =
        probe.verdict("SERVER_ACTIVE") === "yes" && probe.verdict("WAITING_TO_START") === "no";
      if (works || isUnexplained) return;
      for (const command of probe.commands) yield* checkCommandKeys(probe, command);
    },
    *pool({ pool, passingStates }) {
      const patterns = listPatterns(pool).join(", ");
      if (passingStates?.length !== 0 || !patterns.includes("State")) return;
      yield {
        message: `${patterns} does not match lnd's response in any state`,
        position: pool.check.position,
      };
    },
  },
};

function* checkCommandKeys(probe: ProbeResults, command: CalledCommand): Iterable<RuleMatch> {
  const { name, args, words } = command;
  if (name !== "jq" && !/grep$/.test(name)) return;
  const wrongKey = name === "jq" ? findKeyInFilter(args) : findKeyInPattern(name, args);
  if (wrongKey === undefined) return;
  const word = words[args.indexOf(wrongKey.text)];
  const range =
    word === undefined ? undefined : rangeInWord(word, wrongKey.offset, wrongKey.key.length);
  yield {
    message: `the key is written as ${JSON.stringify(wrongKey.key)}, but lnd's key is "state", so nothing is ever found`,
    position: probe.locate(command, range ?? word?.range),
    edits: [
      range === undefined ? undefined : command.text?.edit(range, wrongKey.key.toLowerCase()),
    ],
  };
}

interface WrongKey {
  readonly text: string;
  readonly offset: number;
  readonly key: string;
}

/** Finds a wrongly capitalised key in a jq filter, such as `.State` or `.["State"]`. */
function findKeyInFilter(args: readonly (string | undefined)[]): WrongKey | undefined {
  for (const text of args) {
    const found = /(\.\s*(?:\[\s*)?["']?)(state)\b/i.exec(text ?? "");
    const [, before = "", key = "state"] = found ?? [];
    if (text !== undefined && found !== null && key !== "state") {
      return { text, offset: found.index + before.length, key };
    }
  }
  return undefined;
}

function findKeyInPattern(
  name: string,
  args: readonly (string | undefined)[],
): WrongKey | undefined {
  const call = parseGrep(name, args);
  if (call === undefined || call.ignoresCase) return undefined;
  const found = /"(State|STATE)"/.exec(call.pattern);
  return found?.[1] === undefined
    ? undefined
    : { text: call.pattern, offset: found.index + 1, key: found[1] };
}
