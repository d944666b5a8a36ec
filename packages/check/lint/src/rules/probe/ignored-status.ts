import type { IgnoredStatus } from "@leaderlab/check-facts";
import { adviseCheck } from "../advice.ts";
import type { RuleMatch } from "../rule.ts";
import type { ProbeInput } from "../rule-inputs.ts";

/** Advises removing the words, and names a better check if they are not the only mistake. */
export const adviseRemoval = ({ text, isOnlyMistake }: IgnoredStatus, input: ProbeInput) =>
  `Remove \`${text}\`.${isOnlyMistake ? "" : ` ${adviseCheck(input)}`}`;

/** Rewords a match about a probe that passes too often, if words such as `|| true` are the cause. */
export function blameIgnoredStatus(input: ProbeInput, match: RuleMatch): RuleMatch {
  const { ignoredStatus, role } = input.probe;
  if (ignoredStatus === undefined) return match;
  const { text, position } = ignoredStatus;
  const verb = role === "waiter" ? "continues" : "passes";
  return {
    ...match,
    message: `\`${text}\` hides the result of the check, so it ${verb} in every state, even if lnd is down`,
    advice: adviseRemoval(ignoredStatus, input),
    position,
  };
}
