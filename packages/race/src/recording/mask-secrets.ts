const secretName = String.raw`[\w.-]{0,40}(?:pass(?:word|wd)?|secret|token|api[_-]?key)`;
const urlPassword = /(:\/\/[^\s:/@]{0,256}:)[^\s/]{1,1024}@/g;
const assignment = new RegExp(String.raw`(${secretName}=)[^\s&;]+`, "gi");
const secretFlag = new RegExp(`^-${secretName}$`, "i");

/** Masks the password of a URL, and the value after a name such as `password=`. */
export function maskText(text: string): string {
  return text.replaceAll(urlPassword, "$1***@").replaceAll(assignment, "$1***");
}

/** Masks the secrets in a command line, including the argument after a flag such as `--password`. */
export function maskCommand(words: readonly string[]): readonly string[] {
  return words.map((word, index) =>
    secretFlag.test(words[index - 1] ?? "") ? "***" : maskText(word),
  );
}
