import assert from "node:assert/strict";
import { test } from "node:test";
import { shippedFiles, typeScriptFiles } from "./source-files.ts";

/** Helpers that are quicker to write again than to find, each with the signs of a second copy. */
const helpers = [
  {
    home: "packages/shared/clock/src/parse-duration.ts",
    use: "parseDuration or toMilliseconds from @leaderlab/clock",
    sign: /function (?:parseDuration|parseSpan|toMilliseconds)\(.*\): number|\(ms\|s\|m\|h\)\/g/,
  },
  {
    home: "packages/shared/clock/src/timeout.ts",
    use: "withTimeout or abortable from @leaderlab/clock",
    sign: /(?:function|const) (?:withTimeout|abortable|unlessAborted|waitAtMost)\b/,
  },
  {
    home: "packages/shared/clock/src/poll.ts",
    use: "poll from @leaderlab/clock",
    sign: /function poll(?:Until)?[<(]|(?:while|for) \(.*clock\.now\(\) < (?:deadline|until)Ms.*\)(?: \{\s+.*\s+| )await clock\.sleep/,
  },
  {
    home: "packages/shared/rpc/src/ports.ts",
    use: "findFreePort or tryListen from @leaderlab/rpc/ports",
    sign: /function (?:tryListen|isFree|allocatePort|\w*(?:[fF]ree|[uU]nused)Port)\(/,
  },
  {
    home: "packages/shared/secrets/src/secret-masker.ts",
    use: "maskSecrets or SecretMasker from @leaderlab/secrets",
    sign: /function (?:mask(?:Secrets|Passwords|Text)|findPasswords)\(|["'$\d]\*{3,4}@?["']\)|= "\*{3}"/,
  },
  {
    home: "packages/shared/text/src/quote-for-shell.ts",
    use: "quoteForShell from @leaderlab/text",
    sign: /'\\+''|'\\?"'\\?"'|(?:function|const) (?:shellQuote|quoteForShell)\b/,
  },
  {
    home: "packages/shared/text/src/pluralize.ts",
    use: "pluralize from @leaderlab/text",
    sign: /(?:function|const) plural(?:ize)?\b|1 \? (?:"(\w*)" : "\1s"|"s" : "")/,
    // The ledger imports no other package.
    exempt: ["packages/bitcoin/ledger/"],
  },
  {
    home: "packages/shared/text/src/near-names.ts",
    use: "nearest from @leaderlab/text",
    sign: /(?:function|const) (?:editDistance|levenshtein\w*)\b/,
  },
  {
    home: "packages/shared/golang/src/crc32c.ts",
    use: "crc32c or Crc32c from @leaderlab/golang",
    sign: /0x82f63b78/i,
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

/** Plumbing that a library or an option provides, each with the signs of a hand-written version. */
const plumbing = [
  {
    what: "detects or strips a byte order mark",
    use: "decodeText from @leaderlab/files, where the file is read",
    sign: /\/\^(?:\[[^\]]*)?\\ufeff|=== 0xf[ef] && \S+ === 0xf[ef]|0xef, 0xbb|=== 0xfeff/i,
  },
  {
    what: "chains promises into a queue",
    use: "pLimit(1) from p-limit",
    sign: /(?<!const |let )(?<![\w#.])([\w#.]+) = (?:\1\.then\(|\w+\.catch\(\(\) => \{\}\))/,
  },
  {
    what: "backs off in a loop",
    use: "poll from @leaderlab/clock with maxIntervalMs",
    sign: /for \(.*; (\w+) = Math\.min\((?:[\d.]+ \* \1|\1 \* [\d.]+)/,
    exempt: ["packages/shared/clock/src/poll.ts"],
  },
  {
    what: "measures wide characters",
    use: "displayWidth from @leaderlab/text",
    sign: /Emoji_Presentation|\\uac00-/i,
  },
  {
    what: "turns a glob into a regular expression",
    use: "picomatch",
    sign: /\.replaceAll\("\*", "(?:\.|\[\^\/\])\*"\)/,
  },
];

for (const { what, use, sign, exempt = [] } of plumbing) {
  test(`no code ${what} by hand`, () => {
    const paths = shippedFiles().flatMap(({ path, text }) => (sign.test(text) ? [path] : []));
    assert.deepEqual(paths, exempt, `Use ${use}.`);
  });
}

test("tests share one posixOnly", () => {
  const definitions = typeScriptFiles().filter(({ text }) => /const posixOnly\b =/.test(text));
  assert.deepEqual(
    definitions.map(({ path }) => path),
    ["packages/shared/files/src/testing/posix-only.ts"],
    "Use posixOnly from @leaderlab/files/testing.",
  );
});

test("no code calls AbortSignal.any, which cannot be unlinked from a long-lived signal", () => {
  const callers = shippedFiles().filter(({ text }) => /(?<!`)AbortSignal\.any\(/.test(text));
  assert.deepEqual(
    callers.map(({ path }) => path),
    [],
    "Use LinkedAbortController from @leaderlab/clock.",
  );
});

test("every fc.assert is awaited, because its test would otherwise pass before the property has run", () => {
  const callers = typeScriptFiles().filter(({ text }) => /^ *fc\.assert\(/m.test(text));
  assert.deepEqual(
    callers.map(({ path }) => path),
    [],
  );
});
