import type { Redactor } from "@leaderlab/check-model";
import { ruleTable } from "../rules/rule-table.ts";

let vocabulary: ReadonlySet<string> | undefined;

function getVocabulary(): ReadonlySet<string> {
  vocabulary ??= new Set(
    Object.values(ruleTable).flatMap(
      ({ title, reason, advice }) =>
        `${title} ${reason} ${advice}`.toLowerCase().match(/\w+/g) ?? [],
    ),
  );
  return vocabulary;
}

/**
 * Redacts the secrets in a message. A password that is also a common word in messages, such as
 * "leader", is redacted only where the message quotes it.
 */
export function redactMessage(text: string, redactor: Redactor): string {
  return redactor.redactProse(text, getVocabulary());
}
