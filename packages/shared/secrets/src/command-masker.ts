import { findSecrets } from "./find-secrets.ts";
import { type Range, replaceRanges } from "./ranges.ts";
import { secretPlaceholder } from "./secret-masker.ts";
import { loginName, plainName } from "./secret-names.ts";

/** A path, which names a secret's file and is needed to understand an error. */
const pathPattern = /^[/.~]|\.macaroon$/;
const secretFlag = new RegExp(String.raw`^-[\w.-]*${plainName}$`, "i");
const leadingFlags = String.raw`^(?:-[\w.-]+[= ]){0,2}`;

/** The 24 words of an lnd seed. */
const seedWords = String.raw`(?:[a-z]{3,8}[\s,]{1,8}){23}[a-z]{3,8}`;

/** An argument that is one seed, setting or login. A password may contain any character. */
const wholeArgumentPatterns = [
  String.raw`${leadingFlags}\s*(${seedWords})\s*$`,
  String.raw`${leadingFlags}[\w.-]*${plainName}[ :]+(.+)`,
  String.raw`${leadingFlags}(?:-|\w+\.)[\w.-]*${plainName}=(.+)`,
  String.raw`${leadingFlags}(?:\w+://)?[\w.@-]*:(?!//|\d{1,5}[/ ,])(.+)@(?!sha256:)`,
  String.raw`(?:^|\s)--?${loginName}[=: ]{0,8}["']?[^\s:]{0,200}:(?!//)(.+)`,
].map((pattern) => new RegExp(pattern, "dis"));

/** A secret of this length, such as a seed or a key, cannot be an ordinary word or a part of one. */
const unmistakableLength = 32;

/** How many characters before a secret identify a repetition of its argument. */
const contextLength = 4;

const trailingEscape = /(?:%[\da-f]{2}|\\(?:[a-z]|x[\da-f]{2}|u[\da-f]{4}))$/i;

interface Secret {
  readonly value: string;
  /** The text before the value in its argument. Empty if the value is the whole argument. */
  readonly context: string;
}

/**
 * Returns a function that masks the secrets of a command line in that command's output. It covers the
 * texts that cannot choose what they quote: reports, and the messages of lnd, etcd and Node.
 *
 * Only a value that the user passed is masked, so a generated macaroon stays. An ordinary word is
 * masked only where it reads as a secret, so the password `postgres` garbles no sentence.
 */
export function createCommandMasker(argv: readonly string[]): (text: string) => string {
  const secrets = argv
    .flatMap((word, index) => listSecrets(word, argv[index - 1]))
    .flatMap((secret) => [secret, { ...secret, value: escapeForJson(secret.value) }]);
  if (secrets.length === 0) return (text) => text;
  // A parser may split a value at any punctuation, and then quote one part.
  const parts = secrets.flatMap(({ value }) => value.split(/[^a-z\d]+/i)).filter(isDistinctive);
  // A part that is also a name on the command line, such as a folder's, is needed in the output.
  const names = argv.flatMap((word, index) => listNames(word, argv[index - 1]));
  const uniqueParts = [...new Set(parts)].filter((part) => !names.includes(part));
  return (text) => {
    const secretStarts = findSecrets(text, "greedy").map(([start]) => start);
    const values = secrets.flatMap(({ value, context }) =>
      findWord(text, value).filter(
        ([start]) =>
          secretStarts.includes(start) ||
          value.length >= unmistakableLength ||
          (context !== "" && text.endsWith(context, start)),
      ),
    );
    const ranges = [...values, ...uniqueParts.flatMap((part) => findWord(text, part))];
    return replaceRanges(text, ranges, () => secretPlaceholder);
  };
}

/** Masks the secrets in one argument, or in the value of one option. */
export function maskArgument(text: string): string {
  return replaceRanges(text, findInArgument(text), () => secretPlaceholder);
}

function listSecrets(word: string, previousWord = ""): readonly Secret[] {
  if (secretFlag.test(previousWord) && /^[^-]/.test(word) && !pathPattern.test(word)) {
    return [{ value: word, context: "" }];
  }
  // A flag's name may be all that marks its value as a secret.
  const isValue = /^--[\w.-]+$/.test(previousWord) && !word.startsWith("-");
  const withFlag = isValue ? listSecrets(`${previousWord}=${word}`) : [];
  // A message may repeat a flag's value without the flag.
  const valueStart = word.startsWith("-") ? word.indexOf("=") + 1 : 0;
  const own = findInArgument(word).map(([start, end]) => ({
    value: word.slice(start, end),
    context: word.slice(
      Math.max(start > valueStart ? valueStart : 0, start - contextLength),
      start,
    ),
  }));
  return [...own, ...withFlag];
}

function findInArgument(word: string): readonly Range[] {
  return [
    ...findSecrets(word, "careful"),
    ...findSecrets(word, "greedy").filter((range) => !pathPattern.test(word.slice(...range))),
    ...wholeArgumentPatterns.flatMap((pattern) => pattern.exec(word)?.indices?.slice(1) ?? []),
  ].filter((range) => range !== undefined);
}

/** Lists the words of an argument that has no secret, or those of a DSN's database name. */
function listNames(word: string, previousWord?: string): readonly string[] {
  const hasSecret = listSecrets(word, previousWord).length > 0;
  return (hasSecret ? (/@[\w.:-]+\/([\w-]+)$/.exec(word)?.[1] ?? "") : word).split(/[^a-z\d]+/i);
}

/** Whether a text is too unusual to appear in the output by coincidence. */
function isDistinctive(text: string): boolean {
  return text.length >= 6 && !/^(?:[A-Z]?[a-z]+|\d+)$/.test(text);
}

/** Finds the occurrences of `word` that are not part of a longer word. An escape may precede one. */
function findWord(text: string, word: string): readonly Range[] {
  const ranges: Range[] = [];
  for (let start = text.indexOf(word); start >= 0; start = text.indexOf(word, start + 1)) {
    const end = start + word.length;
    const before = text.slice(Math.max(0, start - 6), start).replace(trailingEscape, " ");
    const isInWord = /[a-z\d]$/i.test(before) || /[a-z\d]/i.test(text.charAt(end));
    if (!isInWord) ranges.push([start, end]);
  }
  return ranges;
}

const escapeForJson = (text: string) => JSON.stringify(text).slice(1, -1);
