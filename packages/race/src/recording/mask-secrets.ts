import type { RacedProgram } from "../live/raced-program.ts";

/** The end of a name that marks its value as a secret. `PWD` on its own is the working directory. */
const secretName =
  "(?:pass(?:word|wd|phrase)?|[_;]pwd|secret|token|auth|credentials?|(?:api|access|client|private|secret)[_-]?key(?:-data)?)";
const secretFlag = new RegExp(String.raw`^-[\w.-]{0,40}${secretName}$`, "i");
/** An argument that assigns a secret. Its value can contain anything, including spaces. */
const secretArgument = new RegExp(String.raw`^((?:--env=)?[\w.-]{0,40}${secretName}=)(.+)`, "gis");
/** In each pattern, the first group introduces the secret and the second is the secret. */
const secretPatterns = [
  /(:\/\/[^\s:/@]{0,256}:)([^\s/]{1,1024})(?=@)/g,
  /(\w:)([^\s:]{1,256})(?=@(?:tcp|unix)\()/g,
  /(\bBearer |\bAuthorization["']?: ["']?Basic )([\w.~+/=-]+)/gi,
  new RegExp(
    String.raw`(${secretName}["']?[ \t]{0,8}[=:][ \t]{0,8})("[^"\n]{1,1024}"|'[^'\n]{1,1024}'|[^\s&;]+)`,
    "gi",
  ),
];
/** A number after `token` is a fencing token, which helps to read a recording. */
const fencingToken = /token\W+\d+\W*$/i;
/** A shorter value, such as `true`, would also match ordinary output. */
const minSecretLength = 6;
const maxSecrets = 100;

type Replacer = (secret: string) => string;

/** Masks the password of a URL, the value after a name such as `password=`, and each of `knownSecrets`. */
export function maskText(text: string, knownSecrets: readonly string[] = []): string {
  const masked = knownSecrets.reduce((rest, secret) => rest.replaceAll(secret, "***"), text);
  return replaceInText(masked, () => "***");
}

/** Masks the secrets in a command line, including the argument after a flag such as `--password`. */
export function maskCommand(words: readonly string[]): readonly string[] {
  return replaceInCommand(words, () => "***");
}

/** Returns the secrets that a program is given, longest first, so that they can be masked wherever it prints them. */
export function findSecrets(
  { command, env, templates = [] }: RacedProgram,
  inheritedEnv: Readonly<Record<string, string | undefined>>,
): readonly string[] {
  const secrets = new Set<string>();
  const collect: Replacer = (secret) => {
    secrets.add(secret.replace(/^["']|["']?[,}\]]{0,8}$/g, ""));
    return "***";
  };
  const toAssignments = (variables: typeof inheritedEnv = {}) =>
    Object.entries(variables).map(([name, value = ""]) => `${name}=${value}`);
  replaceInCommand(command, collect);
  replaceInCommand([...toAssignments(env), ...toAssignments(inheritedEnv)], collect);
  for (const { text } of templates) replaceInText(text, collect);
  return [...secrets]
    .filter(({ length }) => length >= minSecretLength)
    .slice(0, maxSecrets)
    .toSorted((a, b) => b.length - a.length);
}

function replaceInCommand(words: readonly string[], replace: Replacer): readonly string[] {
  return words.map((word, index) =>
    secretFlag.test(words[index - 1] ?? "") && !word.startsWith("--")
      ? replace(word)
      : replaceInText(
          word.replace(secretArgument, (_, name, secret) => name + replace(secret)),
          replace,
        ),
  );
}

function replaceInText(text: string, replace: Replacer): string {
  const replaceMatch = (match: string, prefix: string, secret: string) =>
    fencingToken.test(match) ? match : prefix + replace(secret);
  return secretPatterns.reduce((rest, pattern) => rest.replace(pattern, replaceMatch), text);
}
