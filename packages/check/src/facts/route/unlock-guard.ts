import { lndStates } from "../../model/check-report.ts";

/** A query for the state, which may only be followed by a plain jq filter. */
const stateQuery = String.raw`(?:\S*lncli\b[^\n;|&()]* state\b|(?:curl|wget)\b[^\n;|&()]*/v1/state\b)(?:[^\n;|&()]|>&)*(?:\| *jq (?:-\w+ )*["']?\.state["']? *)?`;
const subject = String.raw`"?(?:\$\{?(?<variable>\w+)\}?|\$\( *${stateQuery}\))"?`;
const word = String.raw`["']?(?<name>\w+)["']?`;
const start = String.raw`(?:^|[\n;]|\b(?:if|elif|do|then)\s)\s*`;
/** The rest of the branch that a test guards, up to the end of the text. */
const branch = String.raw`(?:[;\s]+then\b(?:(?!\b(?:fi|else|elif)\b)[^])*| *&&[^\n;|]*(?:\|[^\n;|]+)*)$`;
const comparison = new RegExp(String.raw`${start}\[+ ${subject} ==? ${word} \]+${branch}`);
const search = new RegExp(
  String.raw`${start}${stateQuery}\| *grep (?:-[qiwEF]+ )*${word}${branch}`,
);
const caseClause = new RegExp(
  String.raw`\bcase ${subject} in\s(?:(?:(?!\besac\b)[^])*;;)?\s*${word}\)(?:(?!;;|;&|\besac\b)[^])*$`,
);
/** The most text before a call that is searched for its guard. */
const maxGuardLength = 2000;

/**
 * Returns the name that guards the call at `index` in a script, if the script compares lnd's state with it
 * and no state can match.
 */
export function findImpossibleState(text: string, index: number): string | undefined {
  const before = text.slice(Math.max(0, index - maxGuardLength), index);
  const pattern = search.exec(before)?.groups?.["name"];
  if (pattern !== undefined && !["STATE", ...lndStates].join().includes(pattern.toUpperCase()))
    return pattern;
  const { name, variable } = (comparison.exec(before) ?? caseClause.exec(before))?.groups ?? {};
  if (name === undefined || lndStates.some((state) => state === name)) return undefined;
  // jq prints null for an error response.
  if (name === "null") return undefined;
  return variable === undefined || holdsState(text, variable) ? name : undefined;
}

/** Returns whether a variable is only ever set to lnd's state, unchanged. */
function holdsState(text: string, variable: string): boolean {
  const count = (pattern: string) => text.match(new RegExp(pattern, "g"))?.length ?? 0;
  const queries = count(String.raw`\b${variable}="?\$\( *${stateQuery}\)`);
  return queries > 0 && queries === count(`\\b${variable}=`);
}
