import assert from "node:assert/strict";
import { test } from "node:test";
import { shippedFiles } from "./source-files.ts";

/** Helpers that are quicker to write again than to find, each with the signs of a second copy. */
const helpers = [
  {
    home: "packages/clock/src/parse-duration.ts",
    use: "parseDuration or toMilliseconds from @leaderlab/clock",
    sign: /function (?:parseDuration|parseSpan|toMilliseconds)\(.*\): number|\(ms\|s\|m\|h\)\/g/,
  },
  {
    home: "packages/clock/src/timeout.ts",
    use: "withTimeout or abortable from @leaderlab/clock",
    sign: /(?:function|const) (?:withTimeout|abortable|unlessAborted|waitAtMost)\b/,
  },
  {
    home: "packages/clock/src/poll.ts",
    use: "poll from @leaderlab/clock",
    sign: /function poll(?:Until)?[<(]|(?:while|for) \(.*clock\.now\(\) < (?:deadline|until)Ms.*\)(?: \{\s+.*\s+| )await clock\.sleep/,
  },
  {
    home: "packages/rpc/src/ports.ts",
    use: "findFreePort or tryListen from @leaderlab/rpc/ports",
    sign: /function (?:tryListen|isFree|allocatePort|\w*(?:[fF]ree|[uU]nused)Port)\(/,
  },
  {
    home: "packages/secrets/src/secret-masker.ts",
    use: "maskSecrets or SecretMasker from @leaderlab/secrets",
    sign: /function (?:mask(?:Secrets|Passwords|Text)|findPasswords)\(|["'$\d]\*{3,4}@?["']\)|= "\*{3}"/,
  },
  {
    home: "packages/options/src/quote-for-shell.ts",
    use: "quoteForShell from @leaderlab/options",
    sign: /'\\+''|'\\?"'\\?"'|(?:function|const) (?:shellQuote|quoteForShell)\b/,
  },
  {
    home: "packages/options/src/pluralize.ts",
    use: "pluralize from @leaderlab/options",
    sign: /(?:function|const) plural(?:ize)?\b|1 \? (?:"(\w*)" : "\1s"|"s" : "")/,
    // The ledger imports no other package.
    exempt: ["packages/ledger/"],
  },
];

for (const { home, use, sign, exempt = [] } of helpers) {
  test(`${home} has no second implementation`, () => {
    const paths = shippedFiles()
      .filter(({ path }) => !exempt.some((prefix) => path.startsWith(prefix)))
      .flatMap(({ path, text }) => (sign.test(text) ? [path] : []));
    assert.deepEqual(paths, [home], `Use ${use}.`);
  });
}

test("no code calls AbortSignal.any, which leaks on a long-lived signal in Node 20", () => {
  const callers = shippedFiles().filter(({ text }) => /(?<!`)AbortSignal\.any\(/.test(text));
  assert.deepEqual(
    callers.map(({ path }) => path),
    [],
    "Use LinkedAbortController from @leaderlab/clock.",
  );
});
