import { nearest } from "../../model/files/near-names.ts";
import { type RuleId, ruleIds } from "../../model/rule-id.ts";

/** The rule with this id, in any letter case; undefined when it does not exist. */
export function ruleIdOf(text: string): RuleId | undefined {
  const wanted = text.toUpperCase();
  return ruleIds.find((id) => id === wanted);
}

/** Rules with a similar id: those of the same family, or the closest one. */
export function nearRules(text: string): readonly RuleId[] {
  const family = /^[A-Z]{2,}/.exec(text.toUpperCase())?.[0];
  const ofFamily = ruleIds.filter((id) => family !== undefined && id.startsWith(family));
  if (ofFamily.length > 0) return ofFamily;
  const near = nearest(text, ruleIds);
  return ruleIds.filter((id) => id === near);
}
