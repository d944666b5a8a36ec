import type { Consequence } from "../../model/policy.ts";
import type { LinkKind } from "../../model/route/route.ts";
import type { RuleMatch } from "../rule.ts";
import type { RuleInputs } from "../rule-inputs.ts";

/**
 * Returns the check that reports the defects of one kind of link. They are found while the route is
 * traced, because each hop decides where the next one starts.
 */
export function checkLink(kind: LinkKind, consequence: Consequence = "no-recovery") {
  return function* ({ link }: RuleInputs["link"]): Iterable<RuleMatch> {
    if (link.kind !== kind) return;
    for (const { subject, message, advice, position, uncertainty } of link.defects ?? []) {
      yield {
        about: { name: subject },
        message,
        advice,
        position,
        impact: { consequence, uncertainty },
      };
    }
  };
}
