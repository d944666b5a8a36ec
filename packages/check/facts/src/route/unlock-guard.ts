import { lndStates } from "@leaderlab/lnd-timing";

/** Matches `lncli state` or a request for /v1/state, optionally piped to `jq .state`. */
const stateQuery = String.raw`(?:\S*lncli\b[^\n;|&()]* state\b|(?:curl|wget)\b[^\n;|&()]*/v1/state\b)(?:[^\n;|&()]|>&)*(?:\| *jq (?:-\w+ )*["']?\.state["']? *)?`;
const stateValue = String.raw`"?(?:\$\{?(?<variable>\w+)\}?|\$\( *${stateQuery}\))"?`;
const stateName = String.raw`["']?(?<name>\w+)["']?`;
const commandStart = String.raw`(?:^|[\n;]|\b(?:if|elif|do|then)\s)\s*`;
/** The rest of the branch that a test guards, up to the end of the text. */
const guardedBranch = String.raw`(?:[;\s]+then\b(?:(?!\b(?:fi|else|elif)\b)[^])*| *&&[^\n;|]*(?:\|[^\n;|]+)*)$`;
/** Matches `if [ "$state" = LOCKED ]; then …`. */
const comparison = new RegExp(
  String.raw`${commandStart}\[+ ${stateValue} ==? ${stateName} \]+${guardedBranch}`,
);
/** Matches `lncli state | grep -q LOCKED && …`. */
const grepTest = new RegExp(
  String.raw`${commandStart}${stateQuery}\| *grep (?:-[qiwEF]+ )*${stateName}${guardedBranch}`,
);
/** Matches `case $state in LOCKED) …`. */
const caseClause = new RegExp(
  String.raw`\bcase ${stateValue} in\s(?:(?:(?!\besac\b)[^])*;;)?\s*${stateName}\)(?:(?!;;|;&|\besac\b)[^])*$`,
);
/** How far before an unlock call to look for its condition, in characters. */
const maxGuardLength = 2000;

/** Returns the state name that guards the call at `index` if lnd has no such state, such as `LOCKD`. */
export function findImpossibleState(text: string, index: number): string | undefined {
  const before = text.slice(Math.max(0, index - maxGuardLength), index);
  const pattern = grepTest.exec(before)?.groups?.["name"];
  if (pattern !== undefined && !["STATE", ...lndStates].join().includes(pattern.toUpperCase()))
    return pattern;
  const { name, variable } = (comparison.exec(before) ?? caseClause.exec(before))?.groups ?? {};
  if (name === undefined || lndStates.some((state) => state === name)) return undefined;
  // jq prints null for an error response.
  if (name === "null") return undefined;
  return variable === undefined || isStateVariable(text, variable) ? name : undefined;
}

function isStateVariable(text: string, variable: string): boolean {
  const count = (pattern: string) => text.match(new RegExp(pattern, "g"))?.length ?? 0;
  const queries = count(String.raw`\b${variable}="?\$\( *${stateQuery}\)`);
  return queries > 0 && queries === count(`\\b${variable}=`);
}
