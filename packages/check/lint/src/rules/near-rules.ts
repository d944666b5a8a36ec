import { type RuleId, ruleIds } from "@leaderlab/check-model";
import { nearest } from "@leaderlab/text";

/** Looks up a rule id, ignoring case. Returns undefined if there is no such rule. */
export function ruleIdOf(text: string): RuleId | undefined {
  const upperCased = text.toUpperCase();
  return ruleIds.find((id) => id === upperCased);
}

/** Suggests rules for a mistyped id: all rules of the same family, or else the closest id. */
export function nearRules(text: string): readonly RuleId[] {
  const family = /^[A-Z]{2,}/.exec(text.toUpperCase())?.[0];
  const sameFamily = ruleIds.filter((id) => family !== undefined && id.startsWith(family));
  if (sameFamily.length > 0) return sameFamily;
  const closestId = nearest(text, ruleIds);
  return ruleIds.filter((id) => id === closestId);
}
