import type { Redactor } from "@leaderlab/check-model";
import { lndFlagRows } from "@leaderlab/lnd-node";
import { ruleTable } from "../rules/rule-table.ts";

let vocabulary: ReadonlySet<string> | undefined;

/** Returns the words and settings that reports use anyway: those of the rules, and lnd's option names. */
export function getVocabulary(): ReadonlySet<string> {
  if (vocabulary !== undefined) return vocabulary;
  const text = [
    ...Object.values(ruleTable).flatMap(({ title, reason, advice }) => [title, reason, advice]),
    ...lndFlagRows.map(({ name }) => name),
    "db.backend=postgres db.backend=etcd bitcoin.node=bitcoind bitcoin.node=neutrino",
  ]
    .join(" ")
    .toLowerCase();
  vocabulary = new Set(
    [/\w+/g, /[a-z][\w.-]*=\w+/g].flatMap((pattern) => text.match(pattern) ?? []),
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
