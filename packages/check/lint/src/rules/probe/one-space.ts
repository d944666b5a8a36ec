import {
  type CalledCommand,
  evaluatedStates,
  isLndQuery,
  type ProbeResults,
  rangeInWord,
} from "@leaderlab/check-facts";
import { parseGrep } from "@leaderlab/check-shell";
import type { CheckRule, RuleMatch } from "../rule.ts";
import { shouldPass } from "./wrong-states.ts";

/** PROBE008: the result must not depend on differences between builds of lncli. */
export const oneSpace: CheckRule = {
  id: "PROBE008",
  family: "probe",
  impact: {
    consequence: "no-recovery",
    uncertainty: {
      condition: "the image's lncli prints the spacing that the pattern does not expect",
    },
  },
  title: "a pattern that needs exactly one space in lncli's output",
  reason:
    "lncli prints its JSON with Go's protojson, which puts one or two spaces after a colon and deliberately varies that between builds. A pattern with exactly one space works with one build and finds nothing with the next.",
  advice:
    'Allow any number of spaces ("state": *"SERVER_ACTIVE"), search only for the word, or use jq.',
  example: {
    wrong: `lncli state | grep -q '"state": "SERVER_ACTIVE"'`,
    right: `timeout 4 lncli state | grep -q '"state": *"SERVER_ACTIVE"'`,
  },
  explainsState: (row, { rows }) =>
    rows.some(({ verdict }) => verdict === "mixed") ? row.verdict === "mixed" : shouldPass(row),
  check: {
    *probe({ probe }) {
      const differingStates = evaluatedStates.filter(
        (state) => probe.verdict(state, 1) !== probe.verdict(state, 2),
      );
      const fixedSpaces = /: +(?![*+?{ ])/;
      const noSpace = /":(?=")/;
      const location = locate(probe, differingStates.length > 0 ? fixedSpaces : noSpace);
      if (differingStates.length > 0) {
        yield {
          message: `whether ${differingStates.join(" and ")} is found depends on the build of lncli: after the colon it prints one space, or two`,
          states: differingStates,
          ...location,
        };
      } else if (
        location.edits !== undefined &&
        queriesOnlyWithLncli(probe) &&
        probe.passingStates().length === 0
      ) {
        yield {
          message: "nothing is ever found: after the colon lncli prints one space, or two",
          impact: { consequence: "no-recovery" },
          ...location,
        };
      }
    },
  },
};

function queriesOnlyWithLncli({ commands }: ProbeResults): boolean {
  const stateQueries = commands.filter((command) => isLndQuery(command, "state"));
  return stateQueries.length > 0 && stateQueries.every(({ name }) => name === "lncli");
}

function locate(probe: ProbeResults, target: RegExp): Pick<RuleMatch, "position" | "edits"> {
  const grepCommands = probe.commands.filter(({ name }) => /grep$/.test(name));
  const command =
    grepCommands.find((item) => target.test(parsePattern(item)?.pattern ?? "")) ?? grepCommands[0];
  const call = command === undefined ? undefined : parsePattern(command);
  if (command === undefined || call === undefined) return { position: probe.position };
  const word = command.words[command.args.indexOf(call.pattern)];
  const found = call.kind === "fixed" ? null : target.exec(call.pattern);
  const range =
    found === null || word === undefined
      ? undefined
      : rangeInWord(word, found.index, found[0].length);
  if (range === undefined) return { position: probe.locate(command, word?.range) };
  const edit = command.text?.edit(range, `${found?.[0].trimEnd()} *`);
  return { position: probe.locate(command, range), edits: [edit] };
}

const parsePattern = ({ name, args }: CalledCommand) => parseGrep(name, args);
