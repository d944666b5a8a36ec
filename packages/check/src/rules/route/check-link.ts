import type { LinkKind } from "../../model/route/route.ts";
import type { RuleMatch } from "../rule.ts";
import type { Subjects } from "../subjects.ts";

/**
 * Returns the check that reports the defects of one kind of link. They are found while the route is
 * traced, because each hop decides where the next one starts.
 */
export function checkLink(kind: LinkKind) {
  return function* ({ link }: Subjects["link"]): Iterable<RuleMatch> {
    if (link.kind !== kind) return;
    for (const { subject, message, advice, position, isUncertain } of link.defects ?? []) {
      const severity = isUncertain === true ? "warning" : "error";
      yield { about: { name: subject }, message, advice, position, severity };
    }
  };
}
