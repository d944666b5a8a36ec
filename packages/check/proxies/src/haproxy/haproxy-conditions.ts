import { type HaproxyLine, type HaproxySection, startsWith } from "./read-haproxy.ts";

/** Undefined means that the result depends on more than the request's method. */
type Verdict = boolean | undefined;

const negate = (verdict: Verdict) => (verdict === undefined ? undefined : !verdict);

const or = (verdicts: readonly Verdict[]): Verdict =>
  verdicts.includes(true) || (verdicts.includes(undefined) ? undefined : false);

const and = (verdicts: readonly Verdict[]) => negate(or(verdicts.map(negate)));

/** Returns whether a rule applies to a POST. A rule without `if` or `unless` always does. */
export function evaluateForPost({ words }: HaproxyLine, section: HaproxySection): Verdict {
  const texts = words.map(({ text }) => text);
  const start = texts.findIndex((text) => text === "if" || text === "unless");
  if (start < 0) return true;
  const alternatives = texts
    .slice(start + 1)
    .join(" ")
    .split(/ (?:\|\||or) /);
  // Matches an optional `!`, and then an anonymous ACL in braces or the name of one.
  const term = /(!?) ?(?:\{ (.*?) \}|([^\s!]+))/g;
  const verdict = or(
    alternatives.map((alternative) =>
      and(
        [...alternative.matchAll(term)].map(([, not, inline, name = ""]) => {
          const result = inline ? testMethod(inline.split(" ")) : evaluateAcl(name, section);
          return not ? negate(result) : result;
        }),
      ),
    ),
  );
  return texts[start] === "if" ? verdict : negate(verdict);
}

function evaluateAcl(name: string, { lines }: HaproxySection): Verdict {
  const definitions = lines.filter((line) => startsWith(line, "acl", name));
  if (definitions.length === 0) return name.startsWith("METH_") ? name === "METH_POST" : undefined;
  return or(definitions.map(({ words }) => testMethod(words.slice(2).map(({ text }) => text))));
}

function testMethod([criterion, ...values]: readonly string[]): Verdict {
  if (criterion !== "method" || values.some((value) => /^-[mf]$/.test(value))) return undefined;
  return values.some((value) => value.toUpperCase() === "POST");
}
