import type { Consequence, LinkKind } from "@leaderlab/check-model";
import type { RuleMatch } from "../rule.ts";
import type { RuleInputs } from "../rule-inputs.ts";

/** Returns a check that reports the defects that route tracing found in one kind of link. */
export function checkLink(kind: LinkKind, consequence: Consequence = "no-recovery") {
  return function* ({ link }: RuleInputs["link"]): Iterable<RuleMatch> {
    if (link.kind !== kind) return;
    for (const { subject, message, advice, position, uncertainty } of link.defects ?? []) {
      const impact = { consequence, uncertainty };
      yield { about: { name: subject }, message, advice, position, impact };
    }
  };
}
