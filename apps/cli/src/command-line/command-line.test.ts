import assert from "node:assert/strict";
import { test } from "node:test";
import { UsageError } from "@leaderlab/options";
import { type CommandLine, readCommandLine } from "./command-line.ts";
import { anyString, choice, flag, integerBetween, repeatedFlag, toggle } from "./flag.ts";
import { formatHelp } from "./format-help.ts";

const flags = {
  count: flag({ placeholder: "N", help: "How many.", initial: "3", read: integerBetween(1, 9) }),
  mode: choice({ placeholder: "MODE", help: "fast, slow or off.", names: ["fast", "slow", "off"] }),
  "a-rather-long-name": repeatedFlag({ placeholder: "TEXT", help: "Any text.", read: anyString }),
  json: toggle("As JSON.", "j"),
};

const line: CommandLine<typeof flags, object> = {
  name: "try",
  forms: ["[flags]", "[flags] WORD"],
  about: "Tries something.",
  flags,
  groups: { Everyday: ["mode", "count"] },
  examples: ["", "--count 4 word"],
  notes: "Exit code 0.",
  allowPositionals: true,
  read: (values, words) => ({ ...values, words }),
};

test("flags have their defaults, the last of several values, or all of them", () => {
  const absent = { "a-rather-long-name": [], mode: undefined, json: false };
  assert.deepEqual(readCommandLine(line, []), { ...absent, count: 3, words: [] });
  const argv = ["--count=4", "x", "--count", "5", "-j", "--mode=off"];
  const long = ["--a-rather-long-name=a", "--a-rather-long-name", "b"];
  assert.deepEqual(readCommandLine(line, [...argv, ...long]), {
    count: 5,
    mode: "off",
    json: true,
    "a-rather-long-name": ["a", "b"],
    words: ["x"],
  });
  assert.equal(readCommandLine(line, ["--count=none", "--help"]), "help");
});

test("a wrong value is refused with what the flag takes", () => {
  const refused: readonly (readonly [argv: string, message: RegExp])[] = [
    ["--count=10", /^--count takes a whole number from 1 to 9, not "10"$/],
    ["--mode=on", /^--mode takes fast, slow or off, not "on"$/],
    ["--other", /Unknown option '--other'/],
    ["--json=yes", /'-j, --json' does not take an argument/],
  ];
  for (const [argv, message] of refused) {
    assert.throws(
      () => readCommandLine(line, [argv]),
      (error) => error instanceof UsageError && message.test(error.message),
      argv,
    );
  }
});

test("the help shows every flag with its text and default", () => {
  assert.equal(
    formatHelp(line),
    `Usage: leaderlab try [flags]
       leaderlab try [flags] WORD

Tries something.

Examples:
  leaderlab try
  leaderlab try --count 4 word

Everyday:
  --mode MODE          fast, slow or off.
  --count N            How many. Default: 3.

Other flags:
  --a-rather-long-name TEXT
                       Any text.
  -j, --json           As JSON.
  -h, --help           Show this help.

Exit code 0.
`,
  );
});

test("the help wraps at 80 columns, and a wrapped example can be pasted", () => {
  const [fits, quoted] = ["x".repeat(78), `'a --b ${"c".repeat(55)}'`];
  const help = formatHelp({
    ...line,
    about: `${fits} y\n${fits} yz`,
    flags: { ["a".repeat(17)]: toggle("Fits."), ["b".repeat(18)]: toggle("Below.") },
    examples: [`--one --two ${quoted}`],
  });
  assert.ok(help.includes(`\n${fits} y\n${fits}\nyz\n`), help);
  assert.ok(help.includes(`try --one \\\n      --two ${quoted}\n`), help);
  assert.match(help, /\n {2}--a{17} {2}Fits\.\n {2}--b{18}\n {23}Below\.\n/);
});

test("an argument that is written as a flag is named", () => {
  assert.throws(
    () => readCommandLine(line, ["--word", "x"]),
    /WORD is an argument; leave out --word$/,
  );
  const withValue = { ...line, forms: ["--count NUMBER"] };
  assert.throws(() => readCommandLine(withValue, ["--number=1"]), /Unknown option '--number'/);
});
